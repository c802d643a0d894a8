package health.countersign.domain;

import java.util.Optional;

/** A member, or one of the sites that it hosts. The member signs for both, but each owns only its own entries. */
public record Participant(OrganizationId member, Optional<SiteId> site) {
    public Participant {
        if (!site.stream().map(SiteId::host).allMatch(member::equals)) {
            throw new IllegalArgumentException("the site must be hosted by the member " + member);
        }
    }

    public static Participant of(OrganizationId member) {
        return new Participant(member, Optional.empty());
    }

    /**
     * Parses a {@link #value}.
     *
     * @throws IllegalArgumentException if the text is the id of neither a member nor a site
     */
    public static Participant parse(String text) {
        Optional<SiteId> site = SiteId.parse(text);
        return new Participant(site.map(SiteId::host).orElseGet(() -> new OrganizationId(text)), site);
    }

    public static Participant at(SiteId site) {
        return new Participant(site.host(), Optional.of(site));
    }

    /** Returns the site's id, or else the member's. */
    public String value() {
        return site.map(SiteId::value).orElse(member.value());
    }

    @Override
    public String toString() {
        return value();
    }
}
