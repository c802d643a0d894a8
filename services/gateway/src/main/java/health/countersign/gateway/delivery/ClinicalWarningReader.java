package health.countersign.gateway.delivery;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.chart.warning.WarningIssues;
import health.countersign.gateway.journal.MessageWarning;
import java.util.List;

/**
 * Notes in a message's status that the service had clinical warnings for it. The note has neither their texts nor their
 * kinds or entries, because the journal keeps it after the evidence is restricted or erased.
 */
final class ClinicalWarningReader {
    private ClinicalWarningReader() {}

    /** Returns the notes for the entries of a response. A pending entry gets its note when it is sent again. */
    static List<MessageWarning> read(JsonNode responses) {
        return responses
                .valueStream()
                .map(entry -> entry.path("response"))
                .filter(response -> response.path("status").asText().matches("20[01].*"))
                .flatMap(response -> response.at("/outcome/issue").valueStream())
                .flatMap(issue -> WarningIssues.kindOf(issue).stream()
                        .map(kind -> ClinicalWarningNote.needsAttention(
                                kind, issue.path("severity").asText().equals("warning"))))
                .distinct()
                .map(needsAttention -> needsAttention ? ClinicalWarningNote.WARNING : ClinicalWarningNote.NOTICE)
                .toList();
    }
}
