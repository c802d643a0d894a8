package health.countersign.store.audit;

import health.countersign.store.audit.AuditLogTable.AccessEvent;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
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
    EMERGENCY,
    /** An emergency search that matched the patient. It discloses at most the id of the card. */
    EMERGENCY_SEARCH,
    /** A provider's search for the other cards of its patient. It discloses at most the id of the card. */
    TREATMENT_SEARCH,

    /** The admission of a provider to the card, at the provider's request. */
    ADMISSION,

    /** A request for the audit log by the patient or in her name. It discloses no entry of the card. */
    LOG_REQUEST;

    /** The description of the entry for an emergency search. */
    public static final String PATIENT_QUERY = "patient query";

    /** The description of the entry for a provider's search. */
    public static final String PATIENT_LOOKUP = "lookup";

    /** The HL7 PurposeOfUse code for a request by the patient. */
    public static final String PATIENT_REQUEST = "PATRQT";

    /** The SQL condition that selects the same entries as {@link #isLogRequest}. */
    static final String IS_LOG_REQUEST = "(what LIKE 'reads at %' OR (what IN ('reads', 'holders')"
            + " AND (COALESCE(actor, '') = 'patient' OR substr(COALESCE(reason, '') || ':', 1, 7) = 'PATRQT:')))";

    /** The description of the entry for a user who dismisses notices about entries that an import did not store. */
    public static final String GAP_DISMISSAL = "import gap dismissal";

    /** The description of the entry for an importer that reports entries that it did not store. */
    public static final String GAP_REPORT = "import gap report";

    /** The actions that record a submitted change. Their descriptions have the form {@code <action> <change>}. */
    static final List<AuditAction> SUBMISSIONS = List.of(WRITE, CONSENT, LINK, HANDOVER);

    /** Returns the action of an entry. */
    static AuditAction of(AccessEvent entry) {
        String what = entry.what();
        if (isLogRequest(entry)) {
            return LOG_REQUEST;
        }
        if (what.equals(PATIENT_QUERY)) {
            return EMERGENCY_SEARCH;
        }
        if (what.equals(PATIENT_LOOKUP)) {
            return TREATMENT_SEARCH;
        }
        if (what.equals("emergency") || what.startsWith("emergency review ")) {
            return EMERGENCY;
        }
        if (what.equals(EmergencyRequestLog.END)) {
            return CONSENT;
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
        return Stream.concat(SUBMISSIONS.stream(), Stream.of(ADMISSION))
                .filter(action -> what.startsWith(action.wire() + " "))
                .findFirst()
                .orElse(READ);
    }

    private static boolean isLogRequest(AccessEvent entry) {
        boolean isForPatient = entry.actor().equals(Optional.of(AuditActor.PATIENT))
                || (entry.reason().orElse("") + ":").startsWith(PATIENT_REQUEST + ":");
        return entry.what().startsWith("reads at ")
                || (isForPatient && List.of("reads", "holders").contains(entry.what()));
    }

    /** Returns the name that the APIs use. */
    public String wire() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
