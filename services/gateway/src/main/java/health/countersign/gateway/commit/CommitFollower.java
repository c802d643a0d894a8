package health.countersign.gateway.commit;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.gateway.commit.CommitEventReader.Event;
import health.countersign.gateway.delivery.FhirServer;
import health.countersign.platform.delivery.RetrySchedule;
import io.vertx.core.Future;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.apache.commons.io.function.Uncheck;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Follows committed changes, and passes each to a listener once the organization's service returns it. The cursor in
 * the journal advances only after the listener has succeeded. Confined to one event loop.
 */
public final class CommitFollower {
    private static final Duration FAILURE_PAUSE = Duration.ofSeconds(1);

    /** The organization's service reads the same commit from Kafka, and is usually only milliseconds behind. */
    private static final RetrySchedule LOOKUPS = RetrySchedule.doubling(Duration.ofMillis(10), FAILURE_PAUSE);

    /** The number of consecutive lookups of one change, about two seconds' worth, that fail the health check. */
    private static final int UNHEALTHY_LOOKUPS = 8;

    /** The time to wait for a change that the organization's service does not report as pending. */
    private static final Duration MAX_WAIT = Duration.ofMinutes(1);

    private static final Set<String> UNREADABLE = Set.of("closed", "erased");
    private static final Logger LOG = LoggerFactory.getLogger(CommitFollower.class);

    private final FollowerContext context;
    private final String name;
    private final CommitListener listener;
    private final CommitEventReader reader;
    private String cursor;
    private Optional<Instant> deadline = Optional.empty();
    private int lookups;
    private Optional<String> lastFailure = Optional.empty();
    private boolean stopped;

    private enum Outcome {
        IGNORED,
        HANDLED,
        NOT_YET_READABLE
    }

    public CommitFollower(FollowerContext context, CommitSource source, CommitListener listener) {
        this.context = context;
        this.name = source.name();
        this.listener = listener;
        this.reader = new CommitEventReader(context, source);
    }

    /** Starts following. A new follower begins with the changes that are committed from now on. */
    public Future<Void> start() {
        return context.journal()
                .note(name)
                .compose(saved -> {
                    cursor = saved.orElseGet(
                            () -> Instant.ofEpochMilli(context.clock().millis()).toString());
                    return context.journal().note(name, cursor);
                })
                .onSuccess(saved -> follow());
    }

    /** Health check that fails while the follower is unable to read and process committed changes. */
    public Future<Void> available() {
        return lastFailure.isPresent() || lookups >= UNHEALTHY_LOOKUPS
                ? Future.failedFuture("the gateway cannot read or queue committed changes")
                : Future.succeededFuture();
    }

    public Future<Void> stop() {
        stopped = true;
        return reader.close();
    }

    private void follow() {
        if (stopped) {
            return;
        }
        Future<Event> peeked = reader.peek(cursor);
        peeked.compose(event -> handle(event).compose(outcome -> advance(event, outcome)))
                .onSuccess(pause -> {
                    lastFailure = Optional.empty();
                    followAfter(pause);
                })
                .onFailure(failure -> retry(describe(failure, peeked.failed())));
    }

    /** Omits the message unless the event stream failed, because other messages can quote patient data. */
    private static String describe(Throwable failure, boolean streamFailed) {
        return streamFailed && failure.getMessage() != null
                ? failure.getMessage()
                : failure.getClass().getSimpleName();
    }

    /** Logs a failure unless it repeats the previous one, and tries again after a pause. */
    private void retry(String failure) {
        if (!lastFailure.equals(Optional.of(failure)) && !stopped) {
            LOG.atWarn()
                    .addKeyValue("follower", name)
                    .addKeyValue("failure", failure)
                    .log("failed to read or queue committed changes; retrying");
        }
        lastFailure = Optional.of(failure);
        deadline = Optional.empty();
        followAfter(Collections.max(List.of(FAILURE_PAUSE, context.service().overloadPause())));
    }

    private void followAfter(Duration pause) {
        if (stopped) {
            return;
        }
        if (pause.isZero()) {
            context.vertx().runOnContext(next -> follow());
        } else {
            context.vertx().setTimer(pause.toMillis(), again -> follow());
        }
    }

    /** Moves past an event unless it must be looked up again, and returns the pause before the next step. */
    private Future<Duration> advance(Event event, Outcome outcome) {
        if (outcome == Outcome.NOT_YET_READABLE) {
            return Future.succeededFuture(Collections.max(
                    List.of(LOOKUPS.delay(lookups++), context.service().overloadPause())));
        }
        Future<Void> saved = outcome == Outcome.IGNORED && reader.hasMore()
                ? Future.succeededFuture()
                : context.journal().note(name, event.cursor());
        return saved.map(done -> {
            reader.remove();
            cursor = event.cursor();
            lookups = 0;
            deadline = Optional.empty();
            return Duration.ZERO;
        });
    }

    private Future<Outcome> handle(Event event) {
        return switch (event.kind()) {
            case "gap" -> listener.missed().map(Outcome.HANDLED);
            case "notification" -> lookUp(Commit.of(Uncheck.get(() -> FhirServer.JSON.readTree(event.data()))));
            default -> Future.succeededFuture(Outcome.IGNORED);
        };
    }

    private Future<Outcome> lookUp(Commit commit) {
        if (!listener.wants(commit)) {
            return Future.succeededFuture(Outcome.IGNORED);
        }
        return passOn(
                commit, () -> context.service().trace(commit.change()).compose(trace -> handleMissing(commit, trace)));
    }

    private Future<Outcome> passOn(Commit commit, Supplier<Future<Outcome>> ifMissing) {
        return context.service()
                .fhir()
                .read("Provenance/" + commit.change())
                .compose(provenance -> provenance.isPresent()
                        ? listener.committed(commit, provenance.get()).map(Outcome.HANDLED)
                        : ifMissing.get());
    }

    /** Decides from the response of {@code GET /v1/trace} whether to keep waiting for a change's Provenance. */
    private Future<Outcome> handleMissing(Commit commit, JsonNode trace) {
        JsonNode report = trace.at("/changes/0");
        String content = report.path("content").asText();
        boolean hidden = trace.path("settled").asBoolean() && report.isMissingNode();
        if (hidden || UNREADABLE.contains(content) || report.has("erasure")) {
            return Future.succeededFuture(Outcome.IGNORED);
        }
        if (report.has("receipt") && content.equals("open")) {
            // The service has applied the change by now. If it still has no Provenance, it has no readable resource.
            return passOn(commit, () -> Future.succeededFuture(Outcome.IGNORED));
        }
        Instant now = context.clock().instant();
        boolean pending = !trace.has("changes") || !report.path("final").asBoolean(true);
        deadline = pending ? Optional.empty() : deadline.or(() -> Optional.of(now.plus(MAX_WAIT)));
        return deadline.filter(now::isAfter).isPresent()
                ? listener.unresolved(commit).map(Outcome.HANDLED)
                : Future.succeededFuture(Outcome.NOT_YET_READABLE);
    }
}
