package health.countersign.rules.resource;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.domain.Epoch;
import health.countersign.domain.Organization;
import health.countersign.domain.OrganizationId;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The members and the period that the provision of a Consent names.
 *
 * @param members the consortium members among the provision's actors, in ascending order
 * @param from the start of the period; {@link Instant#MIN} if it has none
 * @param until the end of the period, exclusive; {@link Instant#MAX} if it has none
 */
record ConsentProvision(List<OrganizationId> members, Instant from, Instant until) {

    /** Reads {@code Consent.provision}. Returns empty if its period is malformed. */
    static Optional<ConsentProvision> of(JsonNode provision, Epoch latest) {
        List<OrganizationId> members = provision
                .path("actor")
                .valueStream()
                .flatMap(actor ->
                        MemberReferenceResolver.of(actor.path("reference"), latest.document(), latest.features())
                                .stream())
                .map(Organization::id)
                .distinct()
                .sorted()
                .toList();
        return ConsentPeriod.of(provision.path("period"))
                .map(period -> new ConsentProvision(members, period.from(), period.until()));
    }
}
