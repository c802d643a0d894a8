package health.countersign.domain;

/**
 * A confidentiality level that limits who may read an entry. The codes are those of HL7's Confidentiality code system.
 * The constants are in ascending order of protection.
 */
public enum Confidentiality {
    /** The level of claims and related entries, unless they are confidential. No label selects it. */
    NORMAL("N"),
    RESTRICTED("R"),
    VERY_RESTRICTED("V");

    private final String code;

    Confidentiality(String code) {
        this.code = code;
    }

    /** Returns the level with the given HL7 code, {@code N}, {@code R} or {@code V}. */
    public static Confidentiality of(String code) {
        return JsonTrees.byWireName(values(), Confidentiality::code, code, "confidentiality level");
    }

    public String code() {
        return code;
    }

    /** Returns whether a permission to read this level also permits reading the other level. */
    public boolean includes(Confidentiality other) {
        return compareTo(other) >= 0;
    }

    /** Returns whether a change of the given section can have this level. */
    public boolean appliesTo(Section section) {
        return section.holdsClaims() || (this != NORMAL && section == Section.MEDICAL);
    }
}
