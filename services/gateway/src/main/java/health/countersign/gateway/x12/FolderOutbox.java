package health.countersign.gateway.x12;

import health.countersign.gateway.journal.Journal;
import health.countersign.platform.SequentialFutures;
import io.vertx.core.Future;
import io.vertx.core.json.Json;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * Writes data from the cards to the watched folder, and records in the journal what has been written.
 *
 * <p>A write stages its files, records its intent, renames the files, and then commits its notes. After a crash, the
 * absence of the staged files shows that they were published, even if they have been collected since. Only a write
 * that is interrupted between two of its own files repeats a file.
 *
 * @param name the start of the names of the journal's notes; it must never change
 */
public record FolderOutbox(WatchedFolder folder, Journal journal, String name) {
    /**
     * The overlap between consecutive searches. Each search starts this long before the previous one ended, to allow
     * for clock skew between the gateway and the FHIR server.
     */
    private static final Duration OVERLAP = Duration.ofMinutes(10);

    /** The staged files of a write, and the notes to store once they are published. The journal holds it as JSON. */
    record PendingWrite(List<String> files, Map<String, String> notes) {}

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
        return recover()
                .compose(recovered -> journal.note(cursor))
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

    /** Writes files, and records that the values with the given keys have been written. Call it only during a poll. */
    public Future<Void> write(String baseName, FileResponses files, List<String> keys) {
        return write(baseName, files, keys, Map.of());
    }

    /** Writes files, and stores further notes in the journal if and only if the files are published. */
    Future<Void> write(String baseName, FileResponses files, List<String> keys, Map<String, String> furtherNotes) {
        Map<String, String> notes = new HashMap<>(furtherNotes);
        keys.forEach(key -> notes.put(name + " " + key, ""));
        Map<String, String> texts = new TreeMap<>();
        files.bySuffix().forEach((suffix, text) -> texts.put(baseName + "." + suffix, text));
        PendingWrite write = new PendingWrite(List.copyOf(texts.keySet()), notes);
        return SequentialFutures.each(write.files(), file -> folder.stage(file, texts.get(file)))
                .compose(staged -> journal.note(pendingNote(), Json.encode(write)))
                .compose(noted -> SequentialFutures.each(write.files(), folder::publish))
                .compose(published -> commit(write));
    }

    private Future<Void> recover() {
        return journal.note(pendingNote())
                .compose(note -> note.filter(text -> !text.isEmpty())
                        .map(text -> recover(Json.decodeValue(text, PendingWrite.class)))
                        .orElseGet(Future::succeededFuture));
    }

    private Future<Void> recover(PendingWrite write) {
        return SequentialFutures.map(write.files(), folder::isStaged)
                .compose(staged -> staged.contains(true) ? rollBack(write) : commit(write));
    }

    private Future<Void> commit(PendingWrite write) {
        Map<String, String> notes = new HashMap<>(write.notes());
        notes.put(pendingNote(), "");
        return journal.saveNotes(notes);
    }

    /** A staged file is never published late, because its patient may have been erased. The poll builds it again. */
    private Future<Void> rollBack(PendingWrite write) {
        return journal.note(pendingNote(), "")
                .compose(cleared -> SequentialFutures.each(write.files(), folder::discardStaged));
    }

    private String pendingNote() {
        return name + " pending write";
    }
}
