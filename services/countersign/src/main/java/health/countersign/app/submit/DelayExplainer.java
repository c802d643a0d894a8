package health.countersign.app.submit;

import health.countersign.client.Response;
import io.vertx.core.AsyncResult;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;

/** Explains to the user why a change or a Bundle is not decided yet. */
public final class DelayExplainer {
    private DelayExplainer() {}

    /** Returns what a change is waiting for, given its status from {@code /v1/proposals}. */
    public static String ofChange(JsonObject status) {
        List<String> outages = strings(status, "away");
        List<String> reviewers = strings(status, "awaiting");
        if (!outages.isEmpty()) {
            return String.join(" ", outages);
        }
        return switch (status.getString("state", "")) {
            case "submitted" -> "the change has not reached the event log (Kafka) yet";
            case "pending" ->
                reviewers.isEmpty()
                        ? "the validator has not decided on the change yet"
                        : "no response to the change from " + String.join(", ", reviewers);
            case "endorsed" -> "the change is countersigned, but the validator has not written it to the ledger yet";
            default -> "";
        };
    }

    /** Returns the cause of a failed request, or of an error response. */
    static String ofFailure(AsyncResult<Response> result) {
        if (result.failed()) {
            return "no response (" + result.cause().getMessage() + ")";
        }
        Response response = result.result();
        JsonObject outcome = JsonObject.of("outcome", response.problem().json());
        String issues = new BundleEntryResponse(JsonObject.of("response", outcome)).reason();
        return issues.isEmpty() ? response.problem().toString() : response.status() + " " + issues;
    }

    private static List<String> strings(JsonObject status, String field) {
        return status.getJsonArray(field, new JsonArray()).stream()
                .map(String::valueOf)
                .toList();
    }
}
