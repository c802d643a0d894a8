package health.countersign.lab.load;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.function.Supplier;

/**
 * A closed-loop load generator. It simulates a fixed number of clients, and each client sends its next request when it
 * receives the response to its previous one. All state is confined to one Vert.x context.
 */
final class ClosedLoopLoadGenerator {
    private final int clients;
    private final int total;
    private final long durationNanos;
    private final Supplier<Future<?>> send;
    private final Context context;
    private final LatencyHistogram latencyHistogram = new LatencyHistogram();
    private final Promise<Void> done = Promise.promise();
    private int sent;
    private long runStartNanos;

    /** Creates a generator that sends the given number of requests. */
    ClosedLoopLoadGenerator(Vertx vertx, int clients, int total, Supplier<Future<?>> send) {
        this(vertx, clients, total, Long.MAX_VALUE, send);
    }

    /** Creates a generator that sends requests for the given time, and then waits for the pending responses. */
    ClosedLoopLoadGenerator(Vertx vertx, int clients, Duration duration, Supplier<Future<?>> send) {
        this(vertx, clients, Integer.MAX_VALUE, duration.toNanos(), send);
    }

    private ClosedLoopLoadGenerator(Vertx vertx, int clients, int total, long durationNanos, Supplier<Future<?>> send) {
        this.durationNanos = durationNanos;
        this.clients = clients;
        this.total = total;
        this.send = send;
        this.context = vertx.getOrCreateContext();
    }

    /**
     * The request count, duration and latencies of one run.
     *
     * @param seconds the time from the first request to the last response
     */
    record RunResult(int requests, double seconds, LatencyHistogram latencies) {
        double rate() {
            return requests / seconds;
        }

        /** Combines the results of two consecutive load runs. */
        RunResult plus(RunResult other) {
            return new RunResult(requests + other.requests, seconds + other.seconds, latencies.plus(other.latencies));
        }
    }

    /** Sends all requests. The future fails as soon as one request fails. */
    Future<RunResult> run() {
        runStartNanos = System.nanoTime();
        context.runOnContext(v -> {
            for (int client = 0; client < clients; client++) {
                sendNext();
            }
        });
        return done.future().map(v -> new RunResult(sent, (System.nanoTime() - runStartNanos) / 1e9, latencyHistogram));
    }

    private void sendNext() {
        if (sent == total || System.nanoTime() - runStartNanos >= durationNanos) {
            if (latencyHistogram.count() == sent) {
                done.tryComplete();
            }
            return;
        }
        sent++;
        long startNanos = System.nanoTime();
        send.get()
                .onComplete(response -> context.runOnContext(v -> {
                    if (response.failed()) {
                        done.tryFail(response.cause());
                        return;
                    }
                    latencyHistogram.add(System.nanoTime() - startNanos);
                    sendNext();
                }));
    }
}
