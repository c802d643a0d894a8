package health.countersign.member.audit;

import health.countersign.platform.http.PurposeOfUseParser;
import health.countersign.store.audit.AuditLogTable.AccessEvent;
import java.util.regex.Pattern;

/**
 * Removes information about other people from an audit log entry before a patient sees it. A query about several
 * patients appears in each patient's log, so the query's parameters and free-text purpose can name other people.
 * Entries are redacted when they are read, not when they are written, so that the redaction also applies to existing
 * entries.
 */
final class PatientAuditLogRedactor {
    /**
     * Matches the search terms in the description of an audit log entry, so that they can be redacted. Search terms can
     * name other patients. The match runs to the end of the description, starting at whichever of these comes first:
     *
     * <ul>
     *   <li>a URL query string
     *   <li>a {@code name=value} pair
     *   <li>the argument in a description of the form {@code trace ARGUMENT}
     * </ul>
     */
    private static final Pattern QUERY = Pattern.compile("(\\?| [^ ?=]*=|(?<=^trace) ).*", Pattern.DOTALL);

    /**
     * Matches the audit log descriptions of actions that concern only one card. The free-text reason that a caller
     * gives for such an action is about that card's patient, so it needs no redaction. An emergency search is not
     * such an action, because it can match a namesake of the person whom its reason describes.
     */
    private static final Pattern SINGLE_CARD_ACTION = Pattern.compile(
            "(card|chart|history|proposals?|reads|proof|lane|(no )?citation|emergency|erasure|withdrawal|refused"
                    + "|answer|write|consent|link|handover|admission|holders|warnings)"
                    + "( .*)?|fhir (history|\\$everything|\\w+/[\\w.-]+)");

    private PatientAuditLogRedactor() {}

    static AccessEvent redact(AccessEvent accessEvent) {
        boolean singleCard = SINGLE_CARD_ACTION.matcher(accessEvent.what()).matches();
        return accessEvent.withText(
                QUERY.matcher(accessEvent.what()).replaceFirst(""),
                singleCard ? accessEvent.reason() : accessEvent.reason().map(PurposeOfUseParser::code));
    }
}
