package health.countersign.fhirapi.response;

import health.countersign.fhir.ValidationIssue;
import health.countersign.member.submit.WriteGate;
import health.countersign.platform.http.Problem;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * One issue of an OperationOutcome.
 *
 * @param type a code from the FHIR issue-type value set, such as {@code required}
 * @param code the Countersign code of the rule or problem
 * @param text a human-readable description
 * @param expression the FHIRPath of the affected element
 * @param entry the index of the affected entry in the change; empty if the issue applies to all entries
 */
public record OperationOutcomeIssue(
        String type, String code, String text, Optional<String> expression, OptionalInt entry) {
    private static final String MEMBER = "issues";
    private static final String ENTRY = "entry";

    public OperationOutcomeIssue(String type, String code, String text, Optional<String> expression) {
        this(type, code, text, expression, OptionalInt.empty());
    }

    public static OperationOutcomeIssue of(ValidationIssue issue) {
        Optional<String> expression = Optional.of(issue.expression()).filter(path -> !path.isEmpty());
        return new OperationOutcomeIssue(issue.code(), "structure", issue.message(), expression);
    }

    /** Returns the 422 problem for a resource that does not conform to FHIR R4. */
    public static Problem invalid(List<OperationOutcomeIssue> issues) {
        return problem(
                Problem.of(
                        422,
                        "structure",
                        "Invalid FHIR R4 resource",
                        "The resource does not conform to FHIR R4. See the listed issues for details."),
                issues);
    }

    /** Returns a copy of the problem with the given issues attached. */
    public static Problem problem(Problem problem, List<OperationOutcomeIssue> issues) {
        return problem.with(Map.of(
                MEMBER, issues.stream().map(OperationOutcomeIssue::members).toList()));
    }

    /** Returns the issues attached to a problem. If it has none, returns one issue built from its code and detail. */
    public static List<OperationOutcomeIssue> of(Problem problem) {
        if (problem.members().get(MEMBER) instanceof List<?> issues) {
            return issues.stream().map(issue -> of((Map<?, ?>) issue)).toList();
        }
        Optional<String> pointer = problem.violations().stream()
                .map(violation -> violation.pointer())
                .filter(path -> !path.isEmpty())
                .findFirst();
        return List.of(new OperationOutcomeIssue(type(problem), problem.code(), problem.detail(), pointer));
    }

    private static OperationOutcomeIssue of(Map<?, ?> members) {
        return new OperationOutcomeIssue(
                (String) members.get("type"),
                (String) members.get("code"),
                (String) members.get("text"),
                Optional.ofNullable((String) members.get("expression")),
                members.get(ENTRY) instanceof Integer index ? OptionalInt.of(index) : OptionalInt.empty());
    }

    private Map<String, Object> members() {
        Map<String, Object> members = new HashMap<>(Map.of("type", type, "code", code, "text", text));
        expression.ifPresent(path -> members.put("expression", path));
        entry.ifPresent(index -> members.put(ENTRY, index));
        return members;
    }

    /** Returns whether this issue explicitly refers to the entry that has the given index within the change. */
    public boolean refersToEntry(int index) {
        return entry.isPresent() && entry.getAsInt() == index;
    }

    /**
     * Returns a copy of the problem that keeps only the issues that apply to one entry of a change. {@code index} is
     * the position of that entry in the change.
     */
    public static Problem forEntry(Problem problem, int index) {
        return problem(
                problem,
                of(problem).stream()
                        .filter(issue -> issue.entry().isEmpty() || issue.refersToEntry(index))
                        .toList());
    }

    /**
     * Returns a copy of an error response in which each issue points into the client's Bundle, as in {@code
     * Bundle.entry[3]}. The original issues identify entries by their index in the rejected change, which can differ
     * from their index in the Bundle.
     *
     * @param indexes for each entry of the change, its index in the Bundle
     */
    public static Problem inBundle(Problem problem, List<Integer> indexes) {
        return problem(
                problem,
                of(problem).stream()
                        .map(issue -> issue.entry().isPresent()
                                ? issue.inBundle(indexes.get(issue.entry().getAsInt()))
                                : indexes.size() == 1 ? issue.inBundle(indexes.get(0)) : issue)
                        .toList());
    }

    /** Returns a copy of this issue whose expression points into the Bundle entry at the given index. */
    private OperationOutcomeIssue inBundle(int index) {
        String path = "Bundle.entry[" + index + "].resource";
        return new OperationOutcomeIssue(
                type,
                code,
                text,
                Optional.of(expression.map(inside -> path + "." + inside).orElse(path)));
    }

    private static String type(Problem problem) {
        return switch (problem.code()) {
            case UnsupportedInteractionCheck.CODE, "type-unsupported" -> "not-supported";
            case WriteGate.AMENDMENT_MISSING -> "business-rule";
            case "search-too-wide" -> "too-costly";
            default -> type(problem.status());
        };
    }

    public static String type(int status) {
        return switch (status) {
            case 400 -> "invalid";
            case 401 -> "login";
            case 403 -> "forbidden";
            case 404 -> "not-found";
            case 405, 406, 415, 501 -> "not-supported";
            case 409, 412 -> "conflict";
            case 408, 504 -> "timeout";
            case 413, 414, 431 -> "too-long";
            case 429, 503 -> "transient";
            case 500 -> "exception";
            default -> "processing";
        };
    }
}
