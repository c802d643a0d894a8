package health.countersign.member.submit;

import health.countersign.platform.http.Problem;
import health.countersign.platform.http.ProblemException;
import java.util.List;
import java.util.Map;

/** The error for a change whose billing entries need different readers. It lists the parts that can be submitted. */
public final class MixedAudienceProblem {
    private static final String PARTS = "parts";

    private MixedAudienceProblem() {}

    static ProblemException of(List<List<String>> parts) {
        return Problem.of(
                        422,
                        "labels-mixed",
                        "Entries have different readers",
                        "Some entries concern confidential care, and all entries of a change have the same readers."
                                + " Submit a separate change for each list in '" + PARTS + "'.")
                .with(Map.of(PARTS, parts))
                .exception();
    }

    /** Returns the error for entries of different payers. There are no parts if one entry has several payers. */
    static ProblemException ofPayers(List<List<String>> parts) {
        return Problem.of(
                        422,
                        "payers-mixed",
                        "Change cannot be limited to its payer",
                        "The entries concern different payers or providers, or one of them is a Coverage, which all"
                                + " parties read. Submit a separate change for each.")
                .with(Map.of(PARTS, parts))
                .exception();
    }

    /** Returns the names of the entries of each part, in the order of submission. For other errors, returns none. */
    public static List<List<?>> parts(Problem problem) {
        return problem.members().get(PARTS) instanceof List<?> parts
                ? parts.stream().<List<?>>map(part -> (List<?>) part).toList()
                : List.of();
    }
}
