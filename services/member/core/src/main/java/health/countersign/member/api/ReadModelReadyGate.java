package health.countersign.member.api;

import health.countersign.member.readmodel.ReadModelReadiness;
import health.countersign.platform.http.ProblemException;
import io.vertx.core.Handler;
import io.vertx.ext.web.RoutingContext;

/**
 * Lets requests through only when the local database of cards is ready. While that database is still loading from Kafka
 * and the ledger, a query could wrongly report that data does not exist.
 */
public record ReadModelReadyGate(ReadModelReadiness readiness) implements Handler<RoutingContext> {
    private static final String BEHIND = ReadModelReadyGate.class.getName();
    private static final String STALE_WARNING =
            "110 - \"This response may be out of date because the event log or the ledger is unavailable\"";

    /** Returns whether the response to this request may contain outdated data. If so, the response must say so. */
    public static boolean isBehind(RoutingContext context) {
        return Boolean.TRUE.equals(context.get(BEHIND));
    }

    @Override
    public void handle(RoutingContext context) {
        switch (readiness.state()) {
            case FILLING ->
                throw new ProblemException(
                                503,
                                "starting",
                                "Service is starting",
                                "This service has just started and is still loading changes from other"
                                        + " organizations. Try again later.")
                        .asRetryable();
            case BEHIND -> {
                context.put(BEHIND, true);
                context.response().putHeader("warning", STALE_WARNING);
                context.next();
            }
            case CURRENT -> context.next();
        }
    }
}
