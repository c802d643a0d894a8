package health.countersign.fhirapi.response;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.platform.http.Problem;
import health.countersign.platform.http.ProblemFormatter;
import health.countersign.rules.resource.FhirJsonCodec;
import io.vertx.core.buffer.Buffer;
import java.util.List;

/** Formats problems as FHIR OperationOutcome resources. */
public final class OperationOutcomeFormatter implements ProblemFormatter {
    /** The code system of the Countersign problem codes. */
    public static final String CODES = "https://countersign.health/problems";

    @Override
    public String contentType() {
        return FhirResponseBuilder.CONTENT_TYPE;
    }

    @Override
    public Buffer body(Problem problem, String instance, String traceId) {
        return Buffer.buffer(FhirJsonCodec.bytes(outcome(problem)));
    }

    /** Returns an OperationOutcome with an informational message about a successful request. */
    public static ObjectNode information(String code, String text) {
        ObjectNode outcome = empty();
        add(outcome, "information", "informational", code, text);
        return outcome;
    }

    public static ObjectNode outcome(Problem problem) {
        ObjectNode outcome = empty();
        for (OperationOutcomeIssue each : OperationOutcomeIssue.of(problem)) {
            ObjectNode issue = add(outcome, "error", each.type(), each.code(), problem.title())
                    .put("diagnostics", each.text());
            each.expression().ifPresent(path -> issue.putArray("expression").add(path));
        }
        return outcome;
    }

    /** Returns an OperationOutcome that warns that a response may be incomplete. */
    public static ObjectNode warnings(List<OperationOutcomeIssue> gaps) {
        ObjectNode outcome = empty();
        gaps.forEach(gap ->
                add(outcome, "warning", gap.type(), gap.code(), gap.text()).put("diagnostics", gap.text()));
        return outcome;
    }

    /** Adds a warning to the outcome of an entry of a response Bundle, after any issues that it already has. */
    public static void addWarning(ObjectNode entry, OperationOutcomeIssue warning) {
        ObjectNode outcome = entry.withObject("/response/outcome").put("resourceType", "OperationOutcome");
        add(outcome, "warning", warning.type(), warning.code(), warning.text()).put("diagnostics", warning.text());
    }

    private static ObjectNode empty() {
        return JsonNodeFactory.instance.objectNode().put("resourceType", "OperationOutcome");
    }

    private static ObjectNode add(ObjectNode outcome, String severity, String type, String code, String text) {
        ObjectNode issue = outcome.withArrayProperty("issue")
                .addObject()
                .put("severity", severity)
                .put("code", type);
        ObjectNode details = issue.putObject("details");
        details.putArray("coding").addObject().put("system", CODES).put("code", code);
        details.put("text", text);
        return issue;
    }
}
