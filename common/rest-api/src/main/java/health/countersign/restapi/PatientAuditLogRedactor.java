package health.countersign.restapi;

import health.countersign.platform.http.PurposeOfUseParser;
import health.countersign.store.audit.AuditLogTable.AccessEvent;
import java.util.regex.Pattern;

/**
 * Removes information about other people from an audit log entry before a patient sees it. A query about several
 * patients appears in the log of each of them. Its parameters and its free-text purpose can therefore name other
 * people. Redaction happens when the log is read, so that it also covers older entries.
 */
final class PatientAuditLogRedactor {
    /**
     * Matches the end of an audit log description, from the point where search terms begin. These terms can name other
     * patients. They begin at a URL query string, at the first {@code name=value} pair, or after the leading word
     * {@code trace}.
     */
    private static final Pattern QUERY = Pattern.compile("(\\?| [^ ?=]*=|(?<=^trace) ).*", Pattern.DOTALL);

    /**
     * Matches the audit log descriptions of actions that concern only one card. The reason that a caller gave for such
     * an action is about that card's patient, so the patient can see it unredacted.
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
