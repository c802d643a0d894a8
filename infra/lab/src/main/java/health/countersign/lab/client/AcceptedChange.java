package health.countersign.lab.client;

import health.countersign.client.ProblemException;
import health.countersign.client.Response;
import io.vertx.core.Future;

/** A change that a service accepted. It is in the event log and will be decided. */
public record AcceptedChange(String card, String change) {
    /** Parses a service's 202 response. */
    public static AcceptedChange of(Response response) {
        return new AcceptedChange(
                response.json().getString("card"), response.json().getString("change"));
    }

    /** Returns a future that fails with the service's problem if the response is not successful. */
    public static Future<Response> requireSuccess(Future<Response> sent) {
        return sent.compose(response -> response.isSuccess()
                ? Future.succeededFuture(response)
                : Future.failedFuture(new ProblemException(response.problem())));
    }
}
