package health.countersign.store.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import health.countersign.consortium.keys.OwnerOnlyFileWriter;
import health.countersign.domain.CardId;
import health.countersign.domain.ChangeId;
import health.countersign.domain.HashChainVerifier;
import health.countersign.domain.OrganizationId;
import health.countersign.store.Database;
import health.countersign.store.StoreContract;
import health.countersign.store.TestStoreFactory;
import health.countersign.store.audit.AuditLogTable;
import health.countersign.store.audit.AuditLogTable.AccessEvent;
import health.countersign.store.audit.AuditLogVerifier;
import health.countersign.store.proposal.AutoResubmissionTable;
import health.countersign.store.proposal.AutoResubmissionTable.FailedProposal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.Statement;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.commons.io.file.PathUtils;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.sqlite.ProgressHandler;
import org.sqlite.SQLiteDataSource;

class SqliteStoreTest extends StoreContract {
    private static final int REPLICAS = 4;

    @TempDir
    Path directory;

    @Override
    protected ReadModelDatabaseSettings settings() {
        return ReadModelDatabaseSettings.sqlite(file(), Durability.PROCESS);
    }

    /** Empties the read model's directory, which the README allows operators to delete. */
    @Override
    protected void deleteReadModel() throws Exception {
        PathUtils.cleanDirectory(file().getParent());
    }

    @Test
    void siteSearchesSkipTheResourcesOfOtherSites() throws Exception {
        run(SqliteStoreTest::storeSites);
        AtomicInteger instructions = new AtomicInteger();

        try (SqlSession session = new SqlSession(DriverManager.getConnection("jdbc:sqlite:" + file()))) {
            ProgressHandler.setHandler(session.connection(), 1, new ProgressHandler() {
                @Override
                protected int progress() {
                    instructions.incrementAndGet();
                    return 0;
                }
            });
            assertSearchesOfOneSite(session);
        }

        // The search by name reads the matching keys of all sites, with a few instructions for each.
        assertThat(instructions).hasValueBetween(1, 8 * PATIENTS_OF_ALL_SITES);
    }

    @Test
    void auditLogRejectsDeleteAndUpdate() throws Exception {
        run(session -> new AuditLogTable(session)
                .add(new AccessEvent(1, new OrganizationId("clinic"), "a", CardId.random(), "card")));

        assertThatThrownBy(() -> write(session -> session.update("UPDATE read_records SET actor = 'patient'")))
                .hasMessageContaining("SQLITE_CONSTRAINT_TRIGGER");
        assertThatThrownBy(() -> write(session -> session.update("DELETE FROM read_records")))
                .hasCauseInstanceOf(StoreException.class);
        assertThatThrownBy(() -> write(session -> session.update("UPDATE read_records SET subject = 'b'")))
                .hasCauseInstanceOf(StoreException.class);
    }

    @ParameterizedTest
    @CsvSource({
        "UPDATE read_records SET subject = 'somebody else' WHERE number = 3, 2",
        "DELETE FROM read_records WHERE number = 3, 2",
        "DELETE FROM read_records WHERE number = 1, 0"
    })
    void detectsModifiedOrDeletedAuditEntry(String change, int intactEntries) throws Exception {
        run(session -> {
            AccessEvent event = new AccessEvent(1, new OrganizationId("clinic"), "a", CardId.random(), "card");
            new AuditLogTable(session).add(Collections.nCopies(5, event));
        });
        SQLiteDataSource source = new SQLiteDataSource();
        source.setUrl("jdbc:sqlite:" + settings().sqlite().orElseThrow().auditLogFile());
        try (Connection connection = source.getConnection();
                Statement statement = connection.createStatement()) {
            statement.execute("DROP TRIGGER read_records_stay");
            statement.execute("DROP TRIGGER read_records_do_not_change");
            statement.execute(change);
        }

        HashChainVerifier.AuditVerdict verdict = AuditLogVerifier.of(settings(), Optional.empty());

        assertThat(verdict.isIntact()).isFalse();
        assertThat(verdict.end().length()).isEqualTo(intactEntries);
    }

    @Test
    void onlyTheOwnerMayOpenTheFile() throws Exception {
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file())))
                .isEqualTo("rw-------");
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file().getParent())))
                .isEqualTo("rwx------");
    }

    @Test
    void explainsRemedyForTablesOfUnreleasedBuild() throws Exception {
        write(session -> session.update("UPDATE other.%s SET checksum = checksum + 1".formatted(Migrations.HISTORY)));

        assertThatThrownBy(() -> Database.open(settings())).hasMessageContaining("Delete it");
    }

    @Test
    void fullStoreRecoversWhenSpaceIsFreed() throws Exception {
        String large = "n".repeat(1_000_000);
        write(session -> put(session, "n1"));
        write(session -> setMaxPages(session, 1));
        assertThatThrownBy(() -> write(session -> put(session, large)))
                .hasCauseInstanceOf(StoreUnavailableException.class);

        write(session -> setMaxPages(session, 1_000_000));

        assertThat(database.checkWritable()).succeedsWithin(Duration.ofMinutes(1));
        write(session -> put(session, "n2"));
        assertThat(names()).containsExactly("n1", "n2");
    }

    @Test
    void committedDataIsReadableWhileWritesFail() throws Exception {
        String large = "n" + "x".repeat(1_000_000);
        write(session -> put(session, "n1"));
        assertThat(names()).containsExactly("n1");
        write(session -> put(session, large));

        write(session -> setMaxPages(session, 1));

        assertThatThrownBy(() -> write(session -> put(session, large + 2)))
                .hasCauseInstanceOf(StoreUnavailableException.class);
        assertThat(names()).containsExactly("n1", large);
        assertThat(database.checkWritable()).as("for operators").failsWithin(Duration.ofMinutes(1));
        database.close();
        open();
        assertThat(names()).containsExactly("n1", large);
    }

    /**
     * Sets the maximum number of pages in the read model's file. SQLite does not let this limit fall below the file's
     * current page count.
     */
    private static int setMaxPages(SqlSession session, int pages) {
        return session.one("PRAGMA other.max_page_count = " + pages, row -> row.getInt(1))
                .orElseThrow();
    }

    @Test
    void opensReadModelOfFirstReleaseWithItsData() throws Exception {
        Path released = Files.createDirectory(directory.resolve("released")).resolve("view.db");
        SQLiteDataSource source = new SQLiteDataSource();
        source.setUrl("jdbc:sqlite:" + released);
        Migrations.run(Migrations.SQLITE.readModel(source).target("1"));
        ChangeId change = new ChangeId("ab".repeat(32));
        try (Connection connection = source.getConnection();
                Statement statement = connection.createStatement()) {
            statement.execute("INSERT INTO proposals (ord, change_id, card, section, author, state, content, appended)"
                    + " VALUES (7, '" + change.hex() + "', '', 'medical', 'clinic', 'expired', 'open', 1)");
        }

        try (Database opened = Database.open(ReadModelDatabaseSettings.sqlite(released, Durability.PROCESS))) {
            TestStoreFactory.run(opened, session -> new AutoResubmissionTable(session).add(change, Duration.ofDays(1)));

            assertThat(opened.<List<FailedProposal>>read(session -> new AutoResubmissionTable(session).ended()))
                    .extracting(FailedProposal::change)
                    .containsExactly(change);
        }
    }

    @Test
    void concurrentlyStartingReplicasCreateTablesOnce() throws Exception {
        ReadModelDatabaseSettings empty = TestStoreFactory.in(directory.resolve("new"));
        ExecutorService executor = Executors.newFixedThreadPool(REPLICAS);

        List<Future<Database>> opening = executor.invokeAll(Collections.nCopies(REPLICAS, () -> Database.open(empty)));

        for (Future<Database> each : opening) {
            try (Database opened = each.get()) {
                assertThat(opened.<Boolean>read(session -> session.exists("SELECT 1")))
                        .isTrue();
            }
        }
        executor.shutdown();
    }

    /** Checks that audit entries are migrated from the read model, where the first release stored them. */
    @Test
    void migratesAuditEntriesOfFirstRelease() throws Exception {
        Path file = directory.resolve("old").resolve("view.db");
        OwnerOnlyFileWriter.createDirectory(file.getParent());
        SQLiteDataSource source = new SQLiteDataSource();
        source.setUrl("jdbc:sqlite:" + file);
        Migrations.SQLITE.readModel(source).target("1").load().migrate();
        try (Connection old = source.getConnection();
                Statement statement = old.createStatement()) {
            statement.execute("INSERT INTO reads (at, organization, subject, card, what)"
                    + " VALUES (7, 'clinic', 'dr who', '%s', 'card')".formatted(CARD));
        }

        try (Database opened = Database.open(ReadModelDatabaseSettings.sqlite(file, Durability.PROCESS))) {
            assertThat(opened.<List<AccessEvent>>read(session -> new AuditLogTable(session).of(CARD)))
                    .containsExactly(new AccessEvent(7, new OrganizationId("clinic"), "dr who", CARD, "card"));
        }
    }

    private Path file() {
        return directory.resolve("view").resolve("view.db");
    }
}
