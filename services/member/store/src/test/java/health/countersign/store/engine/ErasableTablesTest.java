package health.countersign.store.engine;

import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.store.ChangeContentEraser;
import health.countersign.store.Database;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ErasableTablesTest {

    /**
     * The tables that an erasure leaves unchanged. One is the legacy audit table, which is never modified. The others
     * need no erasure, because they hold only ids, headers, signatures, codes and times.
     */
    private static final Set<String> WITHOUT_CONTENT = Set.of(
            Migrations.HISTORY,
            "answers",
            "card_access_changes",
            "card_readers",
            "cards",
            "changes",
            "check_tasks",
            "checks",
            "current_touches",
            "early_drafts",
            "early_outcomes",
            "epochs",
            "erased_copy_states",
            "erased_sections",
            "erasure_receipts",
            "erasure_scopes",
            "erasures",
            "export_cards",
            "export_jobs",
            "faults",
            "lanes",
            "link_review_start",
            "meta",
            "imported_cards",
            "partial_cards",
            "patient_lookups",
            "revoked_admissions",
            "pending_touches",
            "proposals",
            "reads",
            "repeats",
            "restriction_checks",
            "claim_checks",
            "restrictions",
            "said_of_batches",
            "signed_transactions",
            "site_cards",
            "stale_receivable_cards",
            "stale_receivable_changes",
            "transaction_times",
            "transactions");

    /**
     * The tables of the audit log's file. {@code AuditLogRedactor} erases patient data from {@code read_records}.
     * {@code GroupTable} removes the patient from the Groups, and {@code ImportGapTable} deletes the gaps. The
     * other tables hold only ids, positions, keyed hashes and the key of those hashes.
     */
    private static final Set<String> BESIDE_AUDIT_LOG = Set.of(
            Migrations.HISTORY,
            "cursor_key",
            "erased_copies",
            "erased_copy_changes",
            "erasure_history",
            "import_gaps",
            "patient_group_members",
            "patient_groups",
            "read_records",
            "remote_matches",
            "removal_log_state",
            // Holds the encrypted ids of erased resources for a limited time, and only for bulk exports.
            "removed_resources",
            "tombstone_key",
            "tombstones");

    @TempDir
    private Path directory;

    @Test
    void everyTableHasAnEraserOrHoldsNoContent() throws Exception {
        try (Database database = open()) {
            List<String> tables = database.read(session ->
                    session.list("SELECT name FROM sqlite_master WHERE type = 'table'", row -> row.getString(1)));

            assertThat(tables)
                    .as("a new table needs a statement in ChangeContentEraser, unless it holds nothing of any entry")
                    .containsExactlyInAnyOrderElementsOf(
                            Stream.concat(WITHOUT_CONTENT.stream(), ChangeContentEraser.tables().stream())
                                    .toList());
        }
    }

    @Test
    void everyTableBesideTheAuditLogIsRedactedOrHoldsNoContent() throws Exception {
        try (Database database = open()) {
            List<String> tables = database.read(session ->
                    session.list("SELECT name FROM other.sqlite_master WHERE type = 'table'", row -> row.getString(1)));

            assertThat(tables)
                    .as("a new table beside the audit log needs its step in ErasureTombstoneWriter, or no patient data")
                    .containsExactlyInAnyOrderElementsOf(BESIDE_AUDIT_LOG);
        }
    }

    @Test
    void everyFileOfAStoreIsScrubbedOrHoldsNoContent() throws Exception {
        try (Database database = open();
                Stream<Path> files = Files.list(directory.resolve("view"))) {
            database.scrub().join();

            assertThat(files.map(file -> file.getFileName().toString()))
                    .as("a new file needs its step in SqliteEngine.scrub")
                    .containsOnly("view.db", "view.db-wal", "view.db-shm", "view.db.migration");
        }
    }

    private Database open() throws Exception {
        return Database.open(ReadModelDatabaseSettings.sqlite(directory.resolve("view/view.db"), Durability.PROCESS));
    }
}
