package health.countersign.domain;

/** The earlier changes of a card that a handover lets one of the card's parties read. */
public enum HistoryScope {
    /** The changes to the identity and consent sections. */
    IDENTITY,

    /** All changes. */
    ALL,

    /**
     * All changes, except the billing and insurance changes from before {@link ProtocolFeature#RELATIONSHIPS}. Those
     * can hold a competitor's claims.
     */
    WITHOUT_OLDER_CLAIMS;

    /**
     * Returns the scope that a handover gives to one of its new parties. Under a {@link SharingTerm}, services add
     * parties automatically. The history then goes only to the added parties, or to all if the handover adds none.
     */
    public static HistoryScope granted(Epoch epoch, Header header, OrganizationId party) {
        Handover handover = header.handover().orElseThrow();
        if (!handover.history()) {
            return IDENTITY;
        }
        if (epoch.at(header.consortium()).flatMap(Epoch::sharing).isEmpty()) {
            return ALL;
        }
        boolean addsOnlyOthers = epoch.isParty(header.parties(), party)
                && !handover.parties().stream().allMatch(each -> epoch.isParty(header.parties(), each));
        return addsOnlyOthers ? IDENTITY : WITHOUT_OLDER_CLAIMS;
    }

    /** Returns whether every scope covers the changes to a section. */
    public static boolean isAlwaysShared(Section section) {
        return section == Section.IDENTITY || section == Section.CONSENT;
    }

    /** Returns whether this scope covers an earlier change. */
    public boolean covers(Epoch epoch, Header earlier) {
        Section section = earlier.section();
        return switch (this) {
            case IDENTITY -> isAlwaysShared(section);
            case ALL -> true;
            case WITHOUT_OLDER_CLAIMS ->
                !section.holdsClaims()
                        || epoch.at(earlier.consortium())
                                .filter(then -> then.hasRelationships(section))
                                .isPresent();
        };
    }
}
