package health.countersign.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import health.countersign.store.engine.SqlSession;
import health.countersign.store.engine.StoreException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Contract tests for the queued, batched and repeated statements that save round trips. */
abstract class RoundTripContract extends KeyEncryptionContract {

    private static final String INSERT = "INSERT INTO meta (name, value) VALUES (?, ?)";

    @Test
    void queuedWritesKeepTheirOrderAndFailOnlyTheirOwnWork() throws Exception {
        CompletableFuture<String> before = database.writeInBackground(session -> queue(session, "a", "b", "c"));
        CompletableFuture<String> duplicate = database.writeInBackground(session -> queue(session, "d", "e", "a"));
        CompletableFuture<String> abandoned = database.writeInBackground(session -> {
            throw new IllegalStateException(queue(session, "f"));
        });
        run(session -> {
            queue(session, "g");
            session.queueUpdate("UPDATE meta SET value = value || '1' WHERE name = ?", "g");
            session.updateEach(
                    "UPDATE meta SET value = value || ? WHERE name = 'g'",
                    List.of(new Object[] {"2"}, new Object[] {"3"}));
            queue(session, "h");
            assertThat(session.update("DELETE FROM meta WHERE name IN ('b', 'h')"))
                    .isEqualTo(2);
        });

        assertThat(before).isCompleted();
        assertThatThrownBy(duplicate::get).hasCauseInstanceOf(StoreException.class);
        assertThatThrownBy(abandoned::get).hasCauseInstanceOf(IllegalStateException.class);
        assertThatThrownBy(() -> write(session -> queue(session, "i", "j", "a")))
                .hasCauseInstanceOf(StoreException.class);
        List<String> stored = database.read(session ->
                session.list("SELECT value FROM meta WHERE length(name) = 1 ORDER BY name", row -> row.getString(1)));
        assertThat(stored).containsExactly("a", "c", "g123");
    }

    @Test
    void insertAllStoresEveryValueAndTheFirstOfEqualKeys() throws Exception {
        String text = "ä {\"漢\", NULL} '\\";
        List<Object[]> rows = LongStream.range(0, 4_100)
                .mapToObj(n -> new Object[] {"t" + n / 2, n % 4 == 0 ? null : text, Long.MAX_VALUE - n})
                .toList();

        List<String> stored = write(session -> {
            session.insertAll(
                    "INSERT INTO pending_touches (card, touch, change_id, base, ord) VALUES ('c', ?, 'x', ?, ?)"
                            + " ON CONFLICT DO NOTHING",
                    rows);
            return session.list(
                    "SELECT base, ord FROM pending_touches ORDER BY ord DESC",
                    row -> row.getString(1) + (Long.MAX_VALUE - row.getLong(2)));
        });

        assertThat(stored).hasSize(2_050).startsWith("null0", text + 2, "null4").endsWith(text + 4_098);
    }

    @Test
    void insertNewMergesRowsThatAreEqualInTheDatabase() throws Exception {
        // Java tells unpaired surrogates apart, but UTF-8 cannot encode them.
        List<Object[]> rows = Stream.of("a", "b", "a", "c\uD800", "c\uD801")
                .map(key -> new Object[] {key, 1L, 0})
                .toList();

        List<String> stored = write(session -> {
            session.insertNew(
                    "INSERT INTO resource_keys (key, ord, place) VALUES (?, ?, ?)", " ON CONFLICT DO NOTHING", rows);
            return session.list("SELECT key FROM resource_keys ORDER BY key", row -> row.getString(1));
        });

        assertThat(stored).containsExactly("a", "b", "c?");
    }

    @Test
    void queryByKeySeesQueuedWritesAndCanBeRepeated() throws Exception {
        Function<SqlSession, List<String>> query = session -> Stream.of("a", "b", "c")
                .flatMap(name ->
                        session
                                .listByKey("SELECT value FROM meta WHERE name = ?", row -> row.getString(1), name)
                                .stream())
                .toList();

        List<String> inWrite = write(session -> {
            queue(session, "a", "b", "c");
            return query.apply(session);
        });

        assertThat(inWrite).containsExactly("a", "b", "c").isEqualTo(database.read(query));
    }

    @Test
    void repeatedQueryRunsAgainOnlyAfterItsTableMayHaveChanged() throws Exception {
        List<String> read = new ArrayList<>();
        Function<SqlSession, List<Boolean>> query = session ->
                session.listRepeated("SELECT value FROM meta WHERE name = ?", row -> read.add(row.getString(1)), "a");

        run(session -> {
            queue(session, "a");
            assertThat(query.apply(session)).hasSize(1);
            session.update("DELETE FROM outbox");
            assertThat(query.apply(session)).hasSize(1);
            assertThatThrownBy(() -> session.inSavepoint(() -> {
                        session.queueUpdate("UPDATE meta SET value = 'undone' WHERE name = 'a'");
                        throw new IllegalStateException(query.apply(session).toString());
                    }))
                    .isInstanceOf(IllegalStateException.class);
            assertThat(query.apply(session)).hasSize(1);
        });
        assertThat(read).containsExactly("a", "undone", "a");

        IntStream.range(0, 10).forEach(snapshot -> database.read(query));
        assertThat(read).as("each snapshot runs the query").hasSize(13);
    }

    private static String queue(SqlSession session, String... names) {
        Stream.of(names).forEach(name -> session.queueUpdate(INSERT, name, name));
        return "queued";
    }
}
