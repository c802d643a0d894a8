package health.countersign.member.erasure;

import health.countersign.domain.ErasureReceipt;
import health.countersign.domain.Event;
import health.countersign.domain.Signature;
import health.countersign.member.attachment.AttachmentFileService;
import health.countersign.member.identity.LocalMember;
import health.countersign.member.runtime.StoreExecutor;
import health.countersign.platform.PeriodicTaskScheduler;
import health.countersign.platform.log.EventLog;
import health.countersign.platform.log.Topic;
import health.countersign.store.ErasureTable;
import health.countersign.store.erased.ErasedCopyTable;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.List;

/**
 * Finishes committed erasures at this organization, so that no erased data remains on disk. It deletes the attachment
 * files, rewrites the database files, and then signs a receipt that confirms the deletion. It also stores the receipts
 * from the other organizations that held the data. Use it only from the organization's event loop.
 */
public final class ErasureCompletionHandler {

    private static final int POLLS_PER_RESEND = 20;

    private record UnscrubbedErasures(
            List<ErasureTable.PendingReceipt> agreed, List<ErasedCopyTable.ErasedCopy> ownCopies) {}

    private final LocalMember self;
    private final StoreExecutor store;
    private final EventLog log;
    private final AttachmentFileService files;

    /**
     * Whether to resend all receipts (signed confirmations of erasures), because Kafka may have lost some. This flag is
     * set at startup, and whenever a Kafka partition has lost its latest records.
     */
    private boolean all = true;

    private long polls;

    public ErasureCompletionHandler(LocalMember self, StoreExecutor store, EventLog log, AttachmentFileService files) {
        this.files = files;

        this.self = self;
        this.store = store;
        this.log = log.optionalView();
    }

    public void start(PeriodicTaskScheduler periodicTasks) {
        periodicTasks.every(Duration.ofSeconds(3), "complete an erasure or send its signed confirmation", this::poll);
    }

    /** Schedules all of this organization's receipts (signed confirmations of erasures) to be sent again. */
    public void resendAll() {
        all = true;
    }

    /** Stores a receipt (an organization's confirmation of an erasure) from Kafka, if its signature is valid. */
    public Future<Void> onReceipt(ErasureReceipt receipt) {
        return store.update(session -> {
            self.loadEpochs(session);
            if (receipt.verifies(self.epoch(), self.signatures())) {
                new ErasureTable(session).add(receipt);
            }
        });
    }

    private Future<?> poll() {
        boolean everything = all;
        boolean due = polls++ % POLLS_PER_RESEND == 0;
        all = false;
        return scrub().compose(
                        scrubbed -> scrubbed || due || everything ? confirm(everything) : Future.succeededFuture())
                .onFailure(failure -> all = true);
    }

    /**
     * Removes erased data from the attachment storage and the database files. Returns false if there were no new
     * erasures to process.
     */
    private Future<Boolean> scrub() {
        return store.read(session -> new UnscrubbedErasures(
                        new ErasureTable(session).unscrubbed(), new ErasedCopyTable(session).unscrubbed()))
                .compose(pending ->
                        pending.agreed().isEmpty() && pending.ownCopies().isEmpty()
                                ? Future.succeededFuture(false)
                                : files.sweep()
                                        .compose(v -> store.scrub())
                                        .compose(v -> store.write(session -> {
                                            pending.agreed().forEach(new ErasureTable(session)::markScrubbed);
                                            pending.ownCopies().forEach(new ErasedCopyTable(session)::markScrubbed);
                                            return true;
                                        })));
    }

    private Future<?> confirm(boolean everything) {
        return store.read(session -> everything
                        ? new ErasureTable(session).completed()
                        : new ErasureTable(session).unconfirmed(self.id()))
                .compose(pending ->
                        Future.join(pending.stream().map(this::confirm).toList()));
    }

    private Future<?> confirm(ErasureTable.PendingReceipt pendingReceipt) {
        byte[] statement = ErasureReceipt.signedBytes(pendingReceipt.change(), self.id());
        return store.compute(() -> self.keys(self.epoch()).map(own -> self.sign(own, statement)))
                .compose(signature -> signature.isEmpty()
                        ? Future.succeededFuture()
                        : send(pendingReceipt, signature.get()).mapEmpty());
    }

    private Future<?> send(ErasureTable.PendingReceipt pendingReceipt, Signature signature) {
        return log.append(
                Topic.KEYS,
                self.lane(pendingReceipt.card()),
                "receipt/%s/%s".formatted(pendingReceipt.change(), self.id()),
                List.of(new Event.ErasureConfirmed(new ErasureReceipt(pendingReceipt.change(), self.id(), signature))));
    }
}
