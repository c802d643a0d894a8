package health.countersign.member.fhir.response;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.platform.http.Problem;
import health.countersign.platform.http.ProblemForm;
import io.vertx.core.buffer.Buffer;

/** Tells FHIR clients what is wrong: by an OperationOutcome. */
public final class OutcomeForm implements ProblemForm {
    /** The system of our codes. */
    public static final String CODES = "https://countersign.health/problems";

    @Override
    public String contentType() {
        return FhirAnswer.CONTENT_TYPE;
    }

    @Override
    public Buffer body(Problem problem, String instance, String traceId) {
        return Buffer.buffer(FhirAnswer.bytes(outcome(problem)));
    }

    /** What is worth knowing of a request that was done. */
    public static ObjectNode information(String code, String text) {
        ObjectNode outcome = JsonNodeFactory.instance.objectNode();
        outcome.put("resourceType", "OperationOutcome");
        ObjectNode issue = outcome.putArray("issue").addObject();
        issue.put("severity", "information").put("code", "informational");
        ObjectNode details = issue.putObject("details");
        details.putArray("coding").addObject().put("system", CODES).put("code", code);
        details.put("text", text);
        return outcome;
    }

    public static ObjectNode outcome(Problem problem) {
        ObjectNode outcome = JsonNodeFactory.instance.objectNode();
        outcome.put("resourceType", "OperationOutcome");
        ArrayNode issues = outcome.putArray("issue");
        for (Issue each : Issue.of(problem)) {
            ObjectNode issue = issues.addObject();
            issue.put("severity", "error");
            issue.put("code", each.type());
            ObjectNode details = issue.putObject("details");
            details.putArray("coding").addObject().put("system", CODES).put("code", each.code());
            details.put("text", problem.title());
            issue.put("diagnostics", each.text());
            each.expression().ifPresent(path -> issue.putArray("expression").add(path));
        }
        return outcome;
    }
}
