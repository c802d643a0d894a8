package health.countersign.domain;

import java.util.Locale;

/** The part of a change that an organization checked before approving it. */
public enum ReviewScope {
    /** The organization read the content and checked it against its rules. */
    CONTENT,
    /** The organization cannot read the change and checked only the header. */
    HEADER;

    private final String wire = name().toLowerCase(Locale.ROOT);

    public static ReviewScope of(String wire) {
        return JsonTrees.byWireName(values(), ReviewScope::wire, wire, "basis");
    }

    public String wire() {
        return wire;
    }
}
