package health.countersign.domain;

import java.util.Optional;

/** The fields of a change's header that decide which later changes may replace its items. */
public record ChangeOrigin(Section section, OrganizationId author, Optional<Relationship> relationship) {
    public static ChangeOrigin of(Header header) {
        return new ChangeOrigin(header.section(), header.author(), header.relationship());
    }
}
