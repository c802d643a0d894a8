package health.countersign.store.audit;

import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * The kind of action that an audit log entry records. It is derived from the entry's description, so the entries of
 * earlier releases have one too.
 */
public enum AuditAction {
    READ,
    WRITE,
    CONSENT,
    LINK,
    HANDOVER,
    ERASURE,
    EMERGENCY;

    /** The description of the entry for a user who dismisses notices about entries that an import did not store. */
    public static final String GAP_DISMISSAL = "import gap dismissal";

    /** The description of the entry for an importer that reports entries that it did not store. */
    public static final String GAP_REPORT = "import gap report";

    /** The actions that record a submitted change. Their descriptions have the form {@code <action> <change>}. */
    static final List<AuditAction> SUBMISSIONS = List.of(WRITE, CONSENT, LINK, HANDOVER);

    /** Returns the action of the entry with the given description. */
    static AuditAction of(String what) {
        if (what.equals("emergency") || what.startsWith("emergency review ")) {
            return EMERGENCY;
        }
        if (what.equals("identity decision")) {
            return LINK;
        }
        if (Stream.of("erasure ", "answer to erasure ").anyMatch(what::startsWith)) {
            return ERASURE;
        }
        if (what.startsWith("withdrawal ") || what.equals(GAP_DISMISSAL) || what.equals(GAP_REPORT)) {
            return WRITE;
        }
        return SUBMISSIONS.stream()
                .filter(action -> what.startsWith(action.wire() + " "))
                .findFirst()
                .orElse(READ);
    }

    /** Returns the name that the APIs use. */
    public String wire() {
        return name().toLowerCase(Locale.ROOT);
    }
}
