package health.countersign.gateway.x12;

import health.countersign.gateway.journal.Journal;
import health.countersign.platform.SequentialFutures;
import io.vertx.core.Future;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.Function;

/**
 * Writes data from the cards to the watched folder, and records in the journal what has been written. After a crash,
 * the most recent file may be written again.
 *
 * @param name the start of the names of the journal's notes; it must never change
 */
public record FolderOutbox(WatchedFolder folder, Journal journal, String name) {
    /**
     * The overlap between consecutive searches. Each search starts this long before the previous one ended, to allow
     * for clock skew between the gateway and the FHIR server.
     */
    private static final Duration OVERLAP = Duration.ofMinutes(10);

    /**
     * Starts polling. A new outbox begins with the data that arrives from {@code now} on.
     *
     * @param poll writes the data that has arrived since the given time, and returns the time up to which it is done
     */
    public Future<Void> start(Instant now, Duration interval, Function<Instant, Future<Instant>> poll) {
        String cursor = name + " until";
        return journal.note(cursor)
                .compose(stored ->
                        stored.isPresent() ? Future.<Void>succeededFuture() : journal.note(cursor, now.toString()))
                .onSuccess(ready -> folder.repeat(() -> advance(cursor, poll), interval));
    }

    private Future<Void> advance(String cursor, Function<Instant, Future<Instant>> poll) {
        return journal.note(cursor)
                .map(text -> Instant.parse(text.orElseThrow()))
                .compose(before -> poll.apply(before.minus(OVERLAP))
                        .compose(done -> journal.note(cursor, (done.isAfter(before) ? done : before).toString())));
    }

    /** Returns the values that have not been written yet. A key must not contain personal data. */
    public <T> Future<List<T>> unwritten(List<T> values, Function<T, String> key) {
        return SequentialFutures.map(
                        values,
                        value -> journal.note(name + " " + key.apply(value))
                                .map(noted -> noted.isPresent() ? List.<T>of() : List.of(value)))
                .map(lists -> lists.stream().flatMap(List::stream).toList());
    }

    /** Writes files, and then records that the values with the given keys have been written. */
    public Future<Void> write(String baseName, FileResponses files, List<String> keys) {
        return SequentialFutures.each(
                        files.bySuffix().entrySet(),
                        file -> folder.publish(baseName + "." + file.getKey(), file.getValue()))
                .compose(written -> SequentialFutures.each(keys, key -> journal.note(name + " " + key, "")));
    }
}
