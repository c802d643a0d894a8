package health.countersign.gateway.x12;

import health.countersign.gateway.journal.DeliveryMode;
import health.countersign.gateway.journal.Journal;
import health.countersign.gateway.journal.JournalEntry;
import health.countersign.gateway.journal.MessageState;
import health.countersign.gateway.journal.ParsedIncomingMessage;
import health.countersign.platform.SequentialFutures;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;

/** Stores the messages of an X12 file in the journal, and waits for their delivery. Call it on the event loop. */
public final class JournalSubmitter {
    private static final long POLL_MILLIS = 100;

    private final Vertx vertx;
    private final Journal journal;
    private final InstantSource clock;

    public JournalSubmitter(Vertx vertx, Journal journal, InstantSource clock) {
        this.vertx = vertx;
        this.journal = journal;
        this.clock = clock;
    }

    /** Stores messages, and returns their states once each has had a delivery attempt or {@code wait} has passed. */
    public Future<List<JournalEntry>> submit(
            String format, List<ParsedIncomingMessage> messages, Duration wait, Optional<String> sender) {
        Instant until = clock.instant().plus(wait);
        return journal.store(format, messages, sender, DeliveryMode.NORMAL)
                .compose(stored -> SequentialFutures.map(stored, message -> awaitAttempt(message, until)));
    }

    private Future<JournalEntry> awaitAttempt(JournalEntry message, Instant until) {
        return journal.find(message.id())
                .map(Optional::orElseThrow)
                .compose(current -> current.state() == MessageState.QUEUED
                                && clock.instant().isBefore(until)
                        ? vertx.timer(POLL_MILLIS).compose(later -> awaitAttempt(message, until))
                        : Future.succeededFuture(current));
    }
}
