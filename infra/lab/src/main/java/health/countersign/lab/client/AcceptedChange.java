package health.countersign.lab.client;

import health.countersign.client.ProblemException;
import health.countersign.client.Response;
import io.vertx.core.Future;

/**
 * The ids of a change that a service accepted, and of its card. The change is stored in Kafka, but may not be decided
 * yet.
 */
public record AcceptedChange(String card, String change) {
    /** Parses a service's 202 response. */
    public static AcceptedChange of(Response response) {
        return new AcceptedChange(
                response.json().getString("card"), response.json().getString("change"));
    }

    /** Passes on a successful response. For an error response, the future fails with a {@code ProblemException}. */
    public static Future<Response> requireSuccess(Future<Response> sent) {
        return sent.compose(response -> response.isSuccess()
                ? Future.succeededFuture(response)
                : Future.failedFuture(new ProblemException(response.problem())));
    }
}
