package health.countersign.domain;

import java.util.Locale;

/** A part of a card that has its own readers and its own policy for approving changes. */
public enum Section {
    IDENTITY,
    MEDICAL,
    BILLING,
    INSURANCE,
    CONSENT;

    private final String wire = name().toLowerCase(Locale.ROOT);

    /** Returns the section with the given lower-case name. */
    public static Section of(String wire) {
        return JsonTrees.byWireName(values(), Section::wire, wire, "section");
    }

    public String wire() {
        return wire;
    }

    @Override
    public String toString() {
        return wire;
    }

    /** Returns whether this section holds claims, or the responses to them. */
    public boolean holdsClaims() {
        return this == BILLING || this == INSURANCE;
    }
}
