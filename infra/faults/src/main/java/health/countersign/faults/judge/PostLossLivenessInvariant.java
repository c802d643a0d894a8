package health.countersign.faults.judge;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Checks I11 for the changes of one card after one loss. These changes were sent while nothing else was in flight
 * except the services' own resubmissions, and each correction was based on the current version. Each must therefore be
 * committed, or have lost to a change that is.
 */
record PostLossLivenessInvariant(String loss, String card) {
    /**
     * Returns a violation for each card that made no progress after a loss.
     *
     * @param madeProgress tests whether the ledger holds a change, or the change that won against it
     */
    static List<Violation> check(List<JsonNode> submissions, Predicate<String> madeProgress) {
        Map<PostLossLivenessInvariant, List<JsonNode>> sent = new TreeMap<>(
                Comparator.comparing(PostLossLivenessInvariant::loss).thenComparing(PostLossLivenessInvariant::card));
        for (JsonNode line : submissions) {
            if (line.has("after")) {
                sent.computeIfAbsent(
                                new PostLossLivenessInvariant(
                                        line.path("after").asText(),
                                        line.path("card").asText()),
                                first -> new ArrayList<>())
                        .add(line);
            }
        }
        List<Violation> violations = new ArrayList<>();
        sent.forEach((key, lines) -> {
            List<String> missing = lines.stream()
                    .filter(line -> !madeProgress.test(line.path("change").asText()))
                    .map(PostLossLivenessInvariant::describe)
                    .toList();
            if (!missing.isEmpty()) {
                violations.add(new Violation(
                        "I11",
                        "card %s is stalled after %s: %d of %d changes were not committed: %s"
                                .formatted(key.card(), key.loss(), missing.size(), lines.size(), missing)));
            }
        });
        return violations;
    }

    private static String describe(JsonNode line) {
        return "%s by %s, %s, %s"
                .formatted(
                        line.path("kind").asText(),
                        line.path("author").asText(),
                        line.path("change").asText("never acknowledged"),
                        line.path("answer").asText());
    }
}
