package health.countersign.member.store;

import health.countersign.domain.CardId;
import health.countersign.member.store.engine.Engine;
import health.countersign.member.store.engine.PostgresEngine;
import health.countersign.member.store.engine.Session;
import health.countersign.member.store.engine.SqliteEngine;
import health.countersign.member.store.engine.StoreAwayException;
import health.countersign.member.store.engine.StoreException;
import health.countersign.member.store.engine.StoreSettings;
import health.countersign.member.store.engine.Writer;
import health.countersign.member.store.entry.PatientIndex;
import health.countersign.member.store.reads.EarlierReads;
import health.countersign.member.store.reads.RecordOfReads;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** An organization's store. Never called on an event loop, except {@link #write}. */
public final class Database implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Database.class);
    private static final int CARDS_AT_ONCE = 200;
    private static final Duration USUAL_PATIENCE = Duration.ofSeconds(30);

    private final Engine engine;
    private final Writer writer;
    private final String generation;
    private final AtomicBoolean closed = new AtomicBoolean();

    private Database(Engine engine, Writer writer, String generation) {
        this.engine = engine;
        this.writer = writer;
        this.generation = generation;
    }

    /** Opens a store whose callers wait for as long as those of an API do that has no setting of its own. */
    public static Database open(StoreSettings settings) throws IOException, SQLException {
        return open(settings, USUAL_PATIENCE);
    }

    /**
     * Opens the store, makes it if it is not there, and brings its tables up to date.
     *
     * @param patience of callers: a writer gives up waiting for its turn after half of it, so that they are told
     */
    public static Database open(StoreSettings settings, Duration patience) throws IOException, SQLException {
        Duration turn = patience.dividedBy(2);
        RecordOfReads.Found found = RecordOfReads.look(settings, turn);
        Engine engine = settings.sqlite().isPresent()
                ? SqliteEngine.open(settings.sqlite().get(), turn)
                : PostgresEngine.open(settings.postgres().orElseThrow(), turn);
        try {
            takeOverReads(engine);
            engine.migrate();
            listPatients(engine);
            onWriter(engine, session -> new RecordOfReads(session).begin(found, settings.mayBeginRecord()));
            String generation = generation(engine);
            return new Database(engine, new Writer(engine), generation);
        } catch (IOException | SQLException | RuntimeException e) {
            engine.close();
            throw e;
        }
    }

    /**
     * Before the read model changes: whoever is told to delete a read model that is too old loses no record of who read
     * what.
     */
    private static void takeOverReads(Engine engine) {
        if (!hasEarlierReads(engine)) {
            return;
        }
        LOG.atInfo().log("moving the record of reads out of the read model");
        Optional<CardId> last = Optional.empty();
        List<CardId> cards;
        do {
            cards = takeOverReads(engine, last);
            last = cards.isEmpty() ? last : Optional.of(cards.get(cards.size() - 1));
        } while (!cards.isEmpty());
        onWriter(engine, session -> {
            new EarlierReads(session).finish();
            return true;
        });
    }

    private static boolean hasEarlierReads(Engine engine) {
        Session session = engine.reader();
        try {
            return new EarlierReads(session).isLeft();
        } finally {
            engine.release(session);
        }
    }

    private static List<CardId> takeOverReads(Engine engine, Optional<CardId> after) {
        return onWriter(engine, session -> {
            engine.begin(session);
            EarlierReads earlier = new EarlierReads(session);
            List<CardId> cards = earlier.cards(after, CARDS_AT_ONCE);
            cards.forEach(earlier::takeOver);
            engine.keep(session, true, () -> {});
            return cards;
        });
    }

    /** At each start: a replica of an earlier version may have written until now. */
    private static void listPatients(Engine engine) {
        boolean more;
        do {
            more = onWriter(engine, session -> {
                engine.begin(session);
                boolean left = new PatientIndex(session).catchUp();
                engine.keep(session, true, () -> {});
                return left;
            });
        } while (more);
    }

    /** A random id that this store got when it was made; a store that is rebuilt from nothing has another. */
    public String generation() {
        return generation;
    }

    /** Writes, together with whatever else waits; done when it is durable. A failure undoes this work only. */
    public <T> CompletableFuture<T> write(Function<Session, T> work) {
        return writer.submit(work);
    }

    /** The same for work for which nobody waits: it shares a transaction with the next work that cannot wait. */
    public <T> CompletableFuture<T> writePatiently(Function<Session, T> work) {
        return writer.submitPatiently(work);
    }

    /** Done when the store's files have nothing left of rows that were deleted; nothing is written meanwhile. */
    public CompletableFuture<Void> scrub() {
        return writer.scrub();
    }

    /** Fails while the store takes no changes: tries it if the last one failed. */
    public CompletableFuture<Void> writable() {
        return writer.isFailing()
                ? write(session -> {
                    session.update("UPDATE meta SET value = value WHERE name = 'generation'");
                    return null;
                })
                : CompletableFuture.completedFuture(null);
    }

    /** Reads one state of the store, with everything that was written before; blocks. */
    public <T> T read(Function<Session, T> work) {
        try {
            show().join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof StoreException failure ? failure : e;
        }
        return readCommitted(work);
    }

    /**
     * Done when {@link #readCommitted} sees everything that was written before, or when that is not possible now: what
     * a store with a full disk holds can be read in an emergency.
     */
    public CompletableFuture<Void> show() {
        return writer.show().exceptionally(failure -> {
            if (failure instanceof StoreAwayException) {
                return null;
            }
            throw new CompletionException(failure);
        });
    }

    /** The same, but some of what was written in the last moments may be missing; the writer need not commit for it. */
    public <T> T readCommitted(Function<Session, T> work) {
        Session session = engine.reader();
        try {
            return session.onOneState(work);
        } finally {
            engine.release(session);
        }
    }

    @Override
    public void close() {
        if (closed.getAndSet(true)) {
            return;
        }
        engine.giveUp();
        writer.close();
        engine.close();
    }

    private static String generation(Engine engine) {
        return onWriter(engine, session -> {
            if (!session.exists("SELECT 1 FROM meta WHERE name = 'generation'")) {
                new Filling(session).begin();
            }
            session.update(
                    "INSERT INTO meta (name, value) VALUES ('generation', ?) ON CONFLICT DO NOTHING",
                    UUID.randomUUID().toString());
            return session.one("SELECT value FROM meta WHERE name = 'generation'", row -> row.getString(1))
                    .orElseThrow();
        });
    }

    private static <T> T onWriter(Engine engine, Function<Session, T> work) {
        Session session = engine.writer();
        try {
            return work.apply(session);
        } finally {
            engine.release(session);
        }
    }
}
