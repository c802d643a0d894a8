package health.countersign.app.verify;

import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.ledger.Ledger;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.lang.reflect.Proxy;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class BlockScannerTest {
    private static final long BLOCKS = 50_000;

    private final Queue<Runnable> responses = new ArrayDeque<>();
    private final List<Long> heights = new ArrayList<>();
    private final List<Long> progress = new ArrayList<>();

    @Test
    void readsLongLedgerInOrder() {
        Future<Void> scanned = scan(BLOCKS);

        List<Long> all = LongStream.rangeClosed(1, BLOCKS).boxed().toList();
        assertThat(scanned.succeeded()).isTrue();
        assertThat(heights).isEqualTo(all);
        assertThat(progress).isEqualTo(all);
    }

    @Test
    void reportsFailureAfterManyBlocks() {
        assertThat(scan(BLOCKS + 1).cause()).hasMessage("unavailable");
    }

    private Future<Void> scan(long last) {
        // Signing this many transactions for an InMemoryLedger would be slow.
        Ledger ledger = (Ledger) Proxy.newProxyInstance(
                Ledger.class.getClassLoader(),
                new Class<?>[] {Ledger.class},
                (proxy, method, arguments) -> requestBlock((long) arguments[0]));
        Future<Void> scanned = new BlockScanner(ledger)
                .blocks(new BlockScanner.Range(1, last), block -> heights.add(block.height()), progress::add);
        while (!responses.isEmpty()) {
            responses.remove().run();
        }
        return scanned;
    }

    private Future<Optional<Ledger.Block>> requestBlock(long height) {
        if (height > BLOCKS) {
            return Future.failedFuture("unavailable");
        }
        Promise<Optional<Ledger.Block>> block = Promise.promise();
        responses.add(() -> block.complete(Optional.of(new Ledger.Block(height, List.of()))));
        return block.future();
    }
}
