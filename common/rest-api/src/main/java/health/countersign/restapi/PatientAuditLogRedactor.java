package health.countersign.restapi;

import health.countersign.platform.http.PurposeOfUseParser;
import health.countersign.store.audit.AuditLogTable.AccessEvent;
import java.util.regex.Pattern;

/**
 * Redacts an audit log entry for the patient. One query can concern several patients and is logged for each of them, so
 * its parameters and its free-text purpose can name other people. Redacting on output also covers older entries.
 */
final class PatientAuditLogRedactor {
    /**
     * The part of an audit log description that may name other patients. It starts at a query string, the first {@code
     * name=value} pair or the search text of a {@code trace} action, and runs to the end.
     */
    private static final Pattern QUERY = Pattern.compile("(\\?| [^ ?=]*=|(?<=^trace) ).*", Pattern.DOTALL);

    /**
     * The audited actions that concern a single card. Their free-text purpose is about that card's patient, so it need
     * not be redacted.
     */
    private static final Pattern SINGLE_CARD_ACTION = Pattern.compile(
            "(card|history|proposals?|reads|proof|lane|(no )?citation|emergency|erasure|withdrawal|refused"
                    + "|answer|patient query)( .*)?|fhir (history|\\$everything|\\w+/[\\w.-]+)");

    private PatientAuditLogRedactor() {}

    static AccessEvent redact(AccessEvent accessEvent) {
        boolean singleCard = SINGLE_CARD_ACTION.matcher(accessEvent.what()).matches();
        return new AccessEvent(
                accessEvent.at(),
                accessEvent.organization(),
                accessEvent.subject(),
                accessEvent.card(),
                QUERY.matcher(accessEvent.what()).replaceFirst(""),
                singleCard ? accessEvent.reason() : accessEvent.reason().map(PurposeOfUseParser::code));
    }
}
