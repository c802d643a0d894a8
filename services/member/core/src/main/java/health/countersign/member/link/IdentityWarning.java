package health.countersign.member.link;

import java.util.Locale;

/**
 * A warning that a patient's record may be incomplete or may contain another patient's data. The messages never reveal
 * who the other patient is.
 */
public enum IdentityWarning {
    LINKED_CARD_UNAVAILABLE("This record is linked to another record of the same person that is not available at this"
            + " organization. Entries, including allergies, may be missing."),
    LINK_UNCONFIRMED("This record is linked to another record with conflicting patient details. The other record"
            + " is not shown until another party confirms the link."
            + " Entries, including allergies, may be missing."),
    LINK_CONTRADICTORY("This record combines linked records with conflicting patient details."
            + " Some entries may belong to another person. The link must be reviewed."),
    RECORD_ELSEWHERE("Another organization has a record that may belong to the same person. Entries, including"
            + " allergies, may be missing."),
    POSSIBLY_SAME_PERSON("Another record may belong to the same person; this possible duplicate has not been reviewed"
            + " yet. Entries, including allergies, may be missing.");

    private final String message;

    IdentityWarning(String message) {
        this.message = message;
    }

    /**
     * Returns this warning's code, such as {@code link-unconfirmed}. The code appears in the {@code flags} field of
     * responses and in OperationOutcome issues.
     */
    public String code() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    public String message() {
        return message;
    }
}
