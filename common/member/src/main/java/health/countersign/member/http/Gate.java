package health.countersign.member.http;

import health.countersign.member.view.CatchUp;
import health.countersign.platform.http.Problem;
import io.vertx.core.Handler;
import io.vertx.ext.web.RoutingContext;

/**
 * Lets requests pass when the read model can be asked: until it has read what there is, it would say that there is
 * none.
 */
public final class Gate implements Handler<RoutingContext> {
    private static final String BEHIND = Gate.class.getName();

    private final CatchUp view;

    public Gate(CatchUp view) {
        this.view = view;
    }

    /** Whether the answer to this request may be old, which it must say. */
    public static boolean isBehind(RoutingContext context) {
        return Boolean.TRUE.equals(context.get(BEHIND));
    }

    @Override
    public void handle(RoutingContext context) {
        switch (view.state()) {
            case FILLING -> throw filling().exception();
            case BEHIND -> {
                context.put(BEHIND, true);
                context.response()
                        .putHeader("warning", "110 - \"The event log or the ledger is away: this may be out of date\"");
                context.next();
            }
            case CURRENT -> context.next();
        }
    }

    private static Problem filling() {
        return Problem.of(
                        503,
                        "starting",
                        "Records not complete yet",
                        "This service has just started and is still reading what other organizations wrote. Try again.")
                .retry();
    }
}
