package health.countersign.embedded.ledger;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import health.countersign.embedded.EmbeddedStartException;
import health.countersign.ledger.SingleKeyTransactionFactory;
import health.countersign.ledger.Transaction;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BlockCommitterTest {
    private final SingleKeyTransactionFactory alice = new SingleKeyTransactionFactory();
    private final Mempool mempool = new Mempool();
    private final List<Block> published = new CopyOnWriteArrayList<>();

    @TempDir
    Path directory;

    private LedgerStore store;
    private BlockCommitter committer;

    @BeforeEach
    void open() {
        store = LedgerStore.open(directory.resolve("chain"));
        committer = new BlockCommitter(mempool, store, SingleKeyTransactionFactory.ED25519, published::add);
    }

    @AfterEach
    void close() {
        committer.close();
        store.close();
    }

    @Test
    void queuedTransactionsShareOneBlock() throws Exception {
        List<PendingTransaction> waiting = IntStream.range(0, 20)
                .mapToObj(i -> offer(alice.create("asset " + i)))
                .toList();

        committer.start();

        for (PendingTransaction part : waiting) {
            assertThat(part.outcome().get(120, TimeUnit.SECONDS)).isEqualTo(new CommitOutcome.Committed(1));
        }
        committer.close();
        assertThat(published).hasSize(1);
        assertThat(published.get(0).transactions())
                .isEqualTo(waiting.stream().map(PendingTransaction::transaction).toList());
    }

    @Test
    void publishesBlockBeforeCompletingOutcomes() throws Exception {
        PendingTransaction part = offer(alice.create("told in order"));
        CompletableFuture<Boolean> completedBefore = new CompletableFuture<>();
        committer = new BlockCommitter(
                mempool,
                store,
                SingleKeyTransactionFactory.ED25519,
                block -> completedBefore.complete(part.outcome().isDone()));

        committer.start();

        assertThat(completedBefore.get(120, TimeUnit.SECONDS)).isFalse();
        assertThat(part.outcome().get(120, TimeUnit.SECONDS)).isEqualTo(new CommitOutcome.Committed(1));
    }

    @Test
    void rejectsDoubleSpendAtCommitTime() throws Exception {
        Transaction genesis = alice.create("contested");
        store.append(new Block(1, List.of(genesis)));
        PendingTransaction first = offer(alice.transfer(genesis, "first"));
        PendingTransaction second = offer(alice.transfer(genesis, "second"));

        committer.start();

        assertThat(first.outcome().get(120, TimeUnit.SECONDS)).isEqualTo(new CommitOutcome.Committed(2));
        assertThat(second.outcome().get(120, TimeUnit.SECONDS)).isInstanceOf(CommitOutcome.Refused.class);
        assertThat(store.outputs(alice.publicKey(), Optional.of(false))).hasSize(1);
    }

    @Test
    void stopsAcceptingAndPublishingAfterFailedWrite() {
        store.close();
        PendingTransaction pending = offer(alice.create("lost"));

        committer.start();

        assertThatThrownBy(() -> pending.outcome().get(120, TimeUnit.SECONDS))
                .isInstanceOf(ExecutionException.class)
                .hasMessageContaining("closed");
        committer.close();
        assertThat(mempool.offer(QueuedTransactionGroup.ofVerified(alice.create("late"))))
                .isEqualTo(Mempool.Admission.CLOSED);
        assertThat(published).isEmpty();
    }

    @Test
    void fullMempoolRejectsOffers() {
        for (int i = 0; i < 5_000; i++) {
            // Fill the mempool with empty transaction groups. They count toward its capacity, and they avoid the cost
            // of signing real transactions.
            assertThat(mempool.offer(new QueuedTransactionGroup(List.of(), true)))
                    .isEqualTo(Mempool.Admission.TAKEN);
        }

        assertThat(mempool.offer(QueuedTransactionGroup.ofVerified(alice.create("too many"))))
                .isEqualTo(Mempool.Admission.FULL);
    }

    @Test
    void reportsUnreadableStore() throws Exception {
        store.close();
        Files.writeString(directory.resolve("chain").resolve("CURRENT"), "nonsense\n");

        assertThatThrownBy(() -> LedgerStore.open(directory.resolve("chain")))
                .isInstanceOf(EmbeddedStartException.class)
                .hasMessageContaining(directory.toString());
    }

    private PendingTransaction offer(Transaction tx) {
        QueuedTransactionGroup candidate = QueuedTransactionGroup.ofVerified(tx);
        assertThat(mempool.offer(candidate)).isEqualTo(Mempool.Admission.TAKEN);
        return candidate.parts().get(0);
    }
}
