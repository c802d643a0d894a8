package health.countersign.chart.warning;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Optional;

/** Writes and recognizes clinical warnings as issues of an OperationOutcome. */
public final class WarningIssues {
    /** The code system of the kinds of warning. */
    public static final String KINDS = "https://countersign.health/clinical-warning";

    private static final String REASONS = KINDS + "-reason";
    private static final String LEVELS = KINDS + "-level";

    private WarningIssues() {}

    /** Returns the issue for a warning. Its severity is never {@code error}, which would mean that the write failed. */
    public static ObjectNode toIssue(ClinicalWarning<?> warning) {
        ObjectNode issue = JsonNodeFactory.instance
                .objectNode()
                .put("severity", warning.level() == Level.INFO ? "information" : "warning")
                .put("code", warning.kind() == WarningKind.NOT_CHECKED ? "incomplete" : "business-rule");
        ArrayNode codings =
                issue.putObject("details").put("text", warning.summary()).putArray("coding");
        codings.addObject().put("system", KINDS).put("code", warning.kind().code());
        codings.addObject().put("system", REASONS).put("code", warning.reason());
        codings.addObject().put("system", LEVELS).put("code", warning.level().code());
        return issue.put("diagnostics", warning.detail());
    }

    /** Returns the code of an issue's kind of warning, or empty if the issue is not a clinical warning. */
    public static Optional<String> kindOf(JsonNode issue) {
        return Optional.of(issue.at("/details/coding/0"))
                .filter(coding -> coding.path("system").asText().equals(KINDS))
                .map(coding -> coding.path("code").asText());
    }
}
