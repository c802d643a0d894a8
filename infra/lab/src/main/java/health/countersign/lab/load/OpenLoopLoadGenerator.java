package health.countersign.lab.load;

import health.countersign.app.console.ProgressReporter;
import health.countersign.client.ProblemException;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.util.function.Supplier;

/**
 * Open-loop load generator: sends at a constant rate, regardless of the outcome of earlier requests. All state is
 * confined to one Vert.x context.
 */
final class OpenLoopLoadGenerator {
    private static final long TICK_MILLISECONDS = 5;

    private final Vertx vertx;
    private final int total;
    private final double rate;
    private final ProgressReporter progress;
    private final LoadStatisticsCollector measured;
    private final Promise<LoadStatisticsCollector> done = Promise.promise();
    private int sent;
    private long startNanos;

    OpenLoopLoadGenerator(Vertx vertx, int total, double rate, ProgressReporter progress) {
        this.vertx = vertx;
        this.total = total;
        this.rate = rate;
        this.progress = progress;
        this.measured = new LoadStatisticsCollector(total, rate);
    }

    /** Sends all changes. The future completes when each has succeeded or failed. */
    Future<LoadStatisticsCollector> run(Supplier<Future<ChangeTimestamps>> send) {
        if (total == 0) {
            progress.close();
            return Future.succeededFuture(measured);
        }
        Context context = vertx.getOrCreateContext();
        context.runOnContext(v -> {
            startNanos = System.nanoTime();
            vertx.setPeriodic(TICK_MILLISECONDS, timer -> {
                sendDue(send);
                measured.backlog().sample(sent, measured.done());
                if (sent == total) {
                    vertx.cancelTimer(timer);
                }
            });
        });
        return done.future();
    }

    private void sendDue(Supplier<Future<ChangeTimestamps>> send) {
        long due = Math.min(total, 1 + (long) ((System.nanoTime() - startNanos) / 1e9 * rate));
        while (sent < due) {
            send(sent++, send);
        }
    }

    private void send(int number, Supplier<Future<ChangeTimestamps>> send) {
        long due = startNanos + (long) (number / rate * 1e9);
        Context context = Vertx.currentContext();
        send.get()
                .onComplete(result -> context.runOnContext(v -> {
                    if (result.succeeded()) {
                        measured.add(startNanos, due, result.result());
                    } else if (result.cause() instanceof ProblemException refused
                            && refused.problem().code().equals("too-many-changes")) {
                        measured.countRefusal();
                    } else {
                        measured.countFailure();
                        progress.remark("failed to send or commit a change: "
                                + result.cause().getMessage());
                    }
                    progress.step();
                    if (measured.done() == total) {
                        progress.close();
                        done.complete(measured);
                    }
                }));
    }
}
