package health.countersign.store.ledger;

import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.domain.LedgerTransactionPosition;
import health.countersign.store.Database;
import health.countersign.store.TestStoreFactory;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.ledger.CommittedChangeTable.StoredViolation;
import health.countersign.store.ledger.LaneHeadTable.Head;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the repair of a read model in which an old release wrongly marked an update to the consortium document as
 * invalid.
 */
class LegacyEpochRepairTest {
    private static final String GENESIS = "00".repeat(32);

    @TempDir
    private Path directory;

    @AutoClose
    private Database database;

    @BeforeEach
    void recordEpochAsInvalid() throws Exception {
        database = Database.open(TestStoreFactory.in(directory));
        write(session -> {
            new LaneHeadTable(session).begin(0, new Head(GENESIS, 0, 0));
            new CommittedChangeTable(session).addTransaction(at(1), List.of());
            List.of("metadata", "metadata", "fulfillment").forEach(code -> addViolation(session, code));
        });
    }

    @Test
    void rewindsToBeforeFirstViolation() {
        assertThat(rewind()).isEqualTo(new Head(at(1).transaction(), 1, 1));
        write(session -> assertThat(new CommittedChangeTable(session).isApplied(at(2).transaction()))
                .isFalse());
    }

    @Test
    void doesNotRevalidateConfirmedViolations() {
        write(session -> new LegacyEpochRepair(session).confirm(at(4)));

        assertThat(rewind().seq()).isEqualTo(4);
    }

    private static void addViolation(SqlSession session, String code) {
        Head head = new LaneHeadTable(session).head(0).orElseThrow();
        LedgerTransactionPosition next = at(Math.max(head.seq(), 1) + 1);
        new LaneHeadTable(session).advance(0, head, new Head(next.transaction(), next.seq(), next.height()));
        new CommittedChangeTable(session).addTransaction(next, List.of());
        new CommittedChangeTable(session)
                .addViolation(new StoredViolation(next, -1, Optional.empty(), code), Optional.empty());
    }

    private Head rewind() {
        write(session -> new LegacyEpochRepair(session).rewind(0, GENESIS));
        return database.write(session -> new LaneHeadTable(session).head(0).orElseThrow())
                .join();
    }

    private void write(Consumer<SqlSession> work) {
        TestStoreFactory.run(database, work);
    }

    private static LedgerTransactionPosition at(long seq) {
        return new LedgerTransactionPosition(0, seq, "%064x".formatted(seq), seq);
    }
}
