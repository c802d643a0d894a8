package health.countersign.gateway.write;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Map;
import java.util.Set;

/** Compares the statuses of results and reports. */
final class ResultStatus {
    /** Ranks the statuses in the order in which a result reaches them. Other statuses have no rank. */
    private static final Map<String, Integer> RANKS =
            Map.of("registered", 0, "partial", 1, "preliminary", 1, "final", 2, "amended", 3, "corrected", 3);

    private static final Set<String> CRITICAL_FLAGS = Set.of("HH", "LL", "AA");

    private ResultStatus() {}

    /** Returns the rank of a result's status, or -1 if it has none. */
    static int rank(JsonNode result) {
        return RANKS.getOrDefault(of(result), -1);
    }

    static boolean isAnnounced(JsonNode result) {
        return of(result).equals("registered");
    }

    static boolean isPreliminary(JsonNode result) {
        return rank(result) == RANKS.get("preliminary");
    }

    static boolean isConcluded(JsonNode result) {
        return rank(result) >= RANKS.get("final");
    }

    /** Returns whether the status of a result says that it corrects or withdraws an earlier one. */
    static boolean isCorrection(JsonNode result) {
        return rank(result) > RANKS.get("final") || of(result).equals("entered-in-error");
    }

    static boolean isValid(JsonNode result) {
        return !Set.of("entered-in-error", "cancelled").contains(of(result));
    }

    static boolean isCritical(JsonNode result) {
        return result.path("interpretation").findValuesAsText("code").stream().anyMatch(CRITICAL_FLAGS::contains);
    }

    /** Returns whether an update would remove the value of a result without correcting or canceling it. */
    static boolean dropsValue(JsonNode before, JsonNode next) {
        return isValid(before) && hasValue(before) && !hasValue(next) && isValid(next) && !isCorrection(next);
    }

    private static boolean hasValue(JsonNode result) {
        return result.has("component")
                || result.propertyStream().anyMatch(element -> element.getKey().startsWith("value"));
    }

    private static String of(JsonNode result) {
        return result.path("status").asText();
    }
}
