package health.countersign.fhirapi.bulk;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.fhirapi.search.SearchWarning;
import health.countersign.rules.resource.FhirJsonCodec;
import health.countersign.store.content.AttachmentReference;
import health.countersign.store.entry.CurrentResourceVersion;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;

/** Builds the warnings that are specific to exports, and the lines of an export's error file. */
final class ExportWarnings {
    private ExportWarnings() {}

    static SearchWarning treatmentOnly(int cards) {
        return new SearchWarning(
                "suppressed",
                "treatment-only",
                "Records that this organization reads by consent or in an emergency are not exported, because that"
                        + " access is for treatment only. Number of such records: " + cards + ".");
    }

    static SearchWarning deletionsIncomplete() {
        return new SearchWarning(
                "incomplete",
                "deletions-incomplete",
                "The list of deleted resources may be incomplete. Either _since is older than this service's record of"
                        + " removals, or the token's scopes have search parameters that cannot be evaluated for an"
                        + " erased resource. Replace your copy with a full export.");
    }

    static SearchWarning attachmentMissing() {
        return new SearchWarning(
                "incomplete",
                "attachment-missing",
                "Attachment data may be missing, because this service did not have the file when the export was"
                        + " prepared. Read the resources with the extension " + AttachmentReference.URL + " later.");
    }

    /** Returns the warnings as the JSON of an OperationOutcome, or empty if there are none. */
    static Optional<String> outcome(List<SearchWarning> warnings) {
        return warnings.isEmpty()
                ? Optional.empty()
                : Optional.of(SearchWarning.outcome(warnings).toString());
    }

    /** Returns an OperationOutcome in which the diagnostics of each issue start with a reference to the patient. */
    static String about(CurrentResourceVersion patient, String outcome) {
        JsonNode tree = FhirJsonCodec.read(outcome.getBytes(StandardCharsets.UTF_8));
        for (JsonNode issue : tree.path("issue")) {
            String text = issue.path("diagnostics").asText();
            ((ObjectNode) issue).put("diagnostics", "Patient/" + patient.name() + ": " + text);
        }
        return tree.toString();
    }
}
