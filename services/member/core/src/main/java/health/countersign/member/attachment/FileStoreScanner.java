package health.countersign.member.attachment;

import health.countersign.domain.Digest;
import health.countersign.member.runtime.StoreExecutor;
import health.countersign.platform.PeriodicTaskScheduler;
import health.countersign.platform.SequentialFutures;
import health.countersign.store.entry.AttachmentTable;
import health.countersign.store.entry.EscrowTable;
import io.vertx.core.Future;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;

/**
 * Checks after each start, and then daily, that every attachment file still exists. A file that has disappeared is
 * thereby fetched again, or reported as lost, before a client needs it. The hashes of escrow copies are verified too,
 * because no client and no backup reads them. Runs on the organization's event loop.
 */
public final class FileStoreScanner {
    private static final int PAGE_SIZE = 500;

    private final StoreExecutor store;
    private final AttachmentFileService files;
    private final InstantSource clock;
    private Optional<Digest> last = Optional.empty();
    private Instant nextScan = Instant.MIN;

    public FileStoreScanner(StoreExecutor store, AttachmentFileService files, InstantSource clock) {
        this.store = store;
        this.files = files;
        this.clock = clock;
    }

    public void start(PeriodicTaskScheduler tasks) {
        tasks.every(Duration.ofSeconds(5), "check the attachment storage for missing files", this::scanPage);
    }

    Future<?> scanPage() {
        if (clock.instant().isBefore(nextScan)) {
            return Future.succeededFuture();
        }
        Optional<Digest> after = last;
        return store.read(session -> new AttachmentTable(session).storedFiles(after, PAGE_SIZE))
                .compose(page -> check(page).onSuccess(found -> advance(page)));
    }

    private Future<?> check(List<Digest> page) {
        return store.read(session -> new EscrowTable(session).filesAmong(page))
                .compose(escrowed -> SequentialFutures.map(
                        page, file -> escrowed.contains(file) ? files.hasIntact(file) : files.has(file)));
    }

    private void advance(List<Digest> page) {
        last = page.size() < PAGE_SIZE ? Optional.empty() : Optional.of(page.get(PAGE_SIZE - 1));
        if (last.isEmpty()) {
            nextScan = clock.instant().plus(Duration.ofDays(1));
        }
    }
}
