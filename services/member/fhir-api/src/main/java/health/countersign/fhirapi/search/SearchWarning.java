package health.countersign.fhirapi.search;

import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.domain.Section;
import health.countersign.fhirapi.response.OperationOutcomeFormatter;
import health.countersign.fhirapi.response.OperationOutcomeIssue;
import health.countersign.member.access.PrivacyNotice;
import health.countersign.store.ledger.PartialCardTable.Cause;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * A warning that a response may be incomplete. It prevents clients from concluding that data does not exist just
 * because the response omits it.
 *
 * @param type a code from the FHIR issue-type value set
 * @param code the Countersign code of the reason
 */
public record SearchWarning(String type, String code, String text) {
    /** The code of the warning that changes are pending. */
    public static final String UNDECIDED = "undecided";

    static SearchWarning behind() {
        return new SearchWarning(
                "incomplete",
                "view-behind",
                "Recent entries may be missing, because this server cannot reach Kafka or the ledger.");
    }

    static SearchWarning partial(Cause cause) {
        return new SearchWarning(
                "incomplete",
                cause.wire(),
                switch (cause) {
                    case HISTORY_NOT_SHARED ->
                        "Older entries may be missing. This organization was not given the record's"
                                + " earlier history when the record was shared with it.";
                    case NO_LONGER_PARTY ->
                        "This organization is no longer a party to the card, so newer entries are not included.";
                    case READER_ONLY, NO_LONGER_READER ->
                        "This organization no longer has consent to read the card, so newer entries are"
                                + " not included.";
                });
    }

    static SearchWarning of(PrivacyNotice notice) {
        String type = notice == PrivacyNotice.SHARING_PAUSED ? "incomplete" : "suppressed";
        return new SearchWarning(type, notice.code(), notice.message());
    }

    static SearchWarning erased(Collection<Section> sections) {
        return new SearchWarning(
                "suppressed",
                "erased",
                "Earlier entries in these sections have been erased: "
                        + sections.stream().map(Section::wire).collect(Collectors.joining(", ")) + ".");
    }

    OperationOutcomeIssue issue() {
        return new OperationOutcomeIssue(type, code, text, Optional.empty());
    }

    /** Returns the warnings as the OperationOutcome that accompanies the search results. */
    public static ObjectNode outcome(List<SearchWarning> warnings) {
        return OperationOutcomeFormatter.warnings(
                warnings.stream().map(SearchWarning::issue).toList());
    }

    /** Returns the warnings as an HTTP Warning header value, for a response that is a single resource. */
    public static String warningHeader(List<SearchWarning> warnings) {
        return warnings.stream()
                .map(searchWarning -> "199 - \"" + searchWarning.text() + "\"")
                .collect(Collectors.joining(", "));
    }
}
