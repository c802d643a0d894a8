package health.countersign.store;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import health.countersign.store.engine.ReadModelDatabaseSettings;
import health.countersign.store.engine.StoreMetadata;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.sqlite.SQLiteDataSource;

/** Tests the recovery of a SQLite store whose process was killed. */
@Tag("campaign")
class KilledStoreTest {
    private static final String ADD = "UPDATE meta SET value = CAST(value AS INTEGER) + 1 WHERE name = ?";
    private static final int CUTS = 12;
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    @TempDir
    Path directory;

    private Path storeDirectory;

    @AutoClose
    private Database database;

    private int restarts;

    @BeforeEach
    void open() throws Exception {
        storeDirectory = directory.resolve("life0");
        database = open(storeDirectory);
        database.write(session -> Stream.of("a", "b")
                        .mapToInt(name -> session.update("INSERT INTO meta (name, value) VALUES (?, '0')", name))
                        .sum())
                .get();
    }

    @Test
    void recoversEveryAcknowledgedWriteExactlyOnce() throws Exception {
        try (Database after = open(crashSnapshot())) {
            Optional<String> first = after.read(session -> new StoreMetadata(session).get("a"));
            assertThat(first).contains("0");
        }
        Random random = new Random(7);
        int acknowledged = 0;
        for (int run = 0; run < 8; run++) {
            for (int i = random.nextInt(20); i >= 0; i--) {
                assertThat(add(database)).succeedsWithin(TIMEOUT);
                acknowledged++;
                if (random.nextInt(5) == 0) {
                    assertThat(count(database, "a")).isEqualTo(acknowledged);
                }
            }

            Path snapshot = crashSnapshot();
            database.close();
            storeDirectory = snapshot;
            database = open(snapshot);

            assertThat(count(database, "a")).isEqualTo(acknowledged);
            assertThat(count(database, "b")).isEqualTo(acknowledged);
        }
    }

    @Test
    void discardsPartlyJournaledGroup() throws Exception {
        writeJournal(10, ADD, "a", "b");
        Random random = new Random(11);
        for (int cut = 0; cut < CUTS; cut++) {
            Path snapshot = crashSnapshot();
            try (RandomAccessFile journal =
                    new RandomAccessFile(journal(snapshot).toFile(), "rw")) {
                journal.setLength((long) (random.nextDouble() * journal.length()));
            }

            try (Database after = open(snapshot)) {
                assertThat(count(after, "a")).isBetween(0, 10).isEqualTo(count(after, "b"));
            }
        }
    }

    @Test
    void doesNotReplayFailedWrites() throws Exception {
        List<CompletableFuture<?>> writes = new ArrayList<>();
        for (int i = 0; i < 30; i++) {
            boolean fails = i % 3 == 0;
            writes.add(database.write(session -> {
                session.update(ADD, "a");
                if (fails) {
                    throw new IllegalStateException("no");
                }
                return session.update(ADD, "b");
            }));
        }
        writes.forEach(work -> work.handle((done, failure) -> done).join());

        try (Database after = open(crashSnapshot())) {
            assertThat(count(after, "a")).isEqualTo(20);
            assertThat(count(after, "b")).isEqualTo(20);
        }
    }

    @Test
    void serializesProcessesThatShareFile() throws Exception {
        try (Database other = open(storeDirectory)) {
            List<CompletableFuture<Integer>> writes = IntStream.range(0, 200)
                    .mapToObj(i -> add(i % 2 == 0 ? database : other))
                    .toList();
            for (CompletableFuture<Integer> work : writes) {
                work.get();
            }
            count(other, "a");

            assertThat(count(database, "a")).isEqualTo(200);
        }
    }

    @Test
    void doesNotReplayAJournalWhoseWritesAreCommitted() throws Exception {
        writeJournal(1, ADD, "a");
        Path snapshot = crashSnapshot();
        open(snapshot).close();
        Files.write(journal(snapshot), Files.readAllBytes(journal(storeDirectory)));

        try (Database after = open(snapshot)) {
            assertThat(count(after, "a")).isEqualTo(1);
        }
    }

    @Test
    void upgradeReplaysTheJournalOnceAndEmptiesIt() throws Exception {
        writeJournal(3, ADD, "a");
        Path snapshot = crashSnapshot();

        try (Database after = open(snapshot)) {
            assertThat(count(after, "a")).isEqualTo(3);
            assertThat(journal(snapshot)).isEmptyFile();
        }
    }

    @Test
    void rejectsReadModelThatNoLongerMatchesItsJournal() throws Exception {
        String insert = "INSERT INTO meta (name, value) VALUES (?, '0')";
        writeJournal(1, insert, "c");
        Path snapshot = crashSnapshot();
        SQLiteDataSource source = new SQLiteDataSource();
        source.setUrl("jdbc:sqlite:" + snapshot.resolve("view.db"));
        try (Connection earlier = source.getConnection();
                Statement statement = earlier.createStatement()) {
            statement.execute(insert.replace("?", "'c'"));
        }

        assertThatThrownBy(() -> open(snapshot)).hasMessageContaining("Delete the database");
    }

    /** Writes a journal in the format of release 0.4.0. Each group contains the statement once per argument. */
    private void writeJournal(int groups, String sql, String... arguments) throws IOException {
        long commit = 41;
        TestStoreFactory.run(database, session -> new StoreMetadata(session).put("commits", commit));
        ByteBuffer group = ByteBuffer.allocate(1_000).putInt(arguments.length);
        for (String argument : arguments) {
            byte[] oneStringArgument = {1, 2};
            group.putInt(sql.length()).put(sql.getBytes(UTF_8)).put(oneStringArgument);
            group.putInt(argument.length()).put(argument.getBytes(UTF_8));
        }
        CRC32C checksum = new CRC32C();
        checksum.update(group.flip());
        ByteBuffer file = ByteBuffer.allocate(groups * (16 + group.limit()));
        while (file.hasRemaining()) {
            file.putInt(group.limit())
                    .putInt((int) checksum.getValue())
                    .putLong(commit)
                    .put(group.rewind());
        }
        Files.write(journal(storeDirectory), file.array());
    }

    private static CompletableFuture<Integer> add(Database database) {
        return database.write(session -> session.update(ADD, "a") + session.update(ADD, "b"));
    }

    private static int count(Database database, String name) {
        return database.read(session -> session.one(
                        "SELECT value FROM meta WHERE name = ?", row -> Integer.parseInt(row.getString(1)), name)
                .orElseThrow());
    }

    /** Copies the store's files in their current state to a new directory, as a killed process would leave them. */
    private Path crashSnapshot() throws IOException {
        restarts++;
        Path snapshot = Files.createDirectory(directory.resolve("life" + restarts));
        try (Stream<Path> files = Files.list(storeDirectory)) {
            for (Path file : files.filter(each -> !each.toString().endsWith("-shm"))
                    .sorted()
                    .toList()) {
                Files.copy(file, snapshot.resolve(file.getFileName()));
            }
        }
        return snapshot;
    }

    private static Path journal(Path directory) {
        return directory.resolve("view.db-latest");
    }

    private static Database open(Path directory) throws Exception {
        return Database.open(settings(directory));
    }

    private static ReadModelDatabaseSettings settings(Path directory) {
        return TestStoreFactory.in(directory);
    }
}
