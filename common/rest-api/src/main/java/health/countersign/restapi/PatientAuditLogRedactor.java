package health.countersign.restapi;

import health.countersign.platform.http.PurposeOfUseParser;
import health.countersign.store.audit.AuditLogTable.AccessEvent;
import java.util.regex.Pattern;

/**
 * Removes information about other people from an audit log entry before a patient sees it. A query that concerns
 * several patients is logged for each of them, so its parameters and free-text purpose can name other people. Entries
 * are redacted when they are read, so that older entries are covered too.
 */
final class PatientAuditLogRedactor {
    /**
     * Matches the part of an audit log description that may name other patients. The match starts at a URL query
     * string, at the first {@code name=value} pair, or at the search text after the word {@code trace}. It extends to
     * the end of the description.
     */
    private static final Pattern QUERY = Pattern.compile("(\\?| [^ ?=]*=|(?<=^trace) ).*", Pattern.DOTALL);

    /**
     * Matches the audit log descriptions of actions that concern only one card. The stated purpose of such an action is
     * about that card's patient, so it needs no redaction.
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
