package health.countersign.member.attachment;

import health.countersign.domain.Backoff;
import health.countersign.domain.ChangeId;
import health.countersign.domain.Digest;
import health.countersign.domain.OrganizationId;
import health.countersign.member.runtime.MemberServiceDependencies;
import health.countersign.member.runtime.StoreExecutor;
import health.countersign.platform.PeriodicTaskScheduler;
import health.countersign.platform.SequentialFutures;
import health.countersign.platform.auth.CrossOrganizationHttpClient;
import health.countersign.store.content.AttachmentReference;
import health.countersign.store.entry.EscrowTable;
import health.countersign.store.entry.EscrowTable.Download;
import io.vertx.core.Future;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Downloads the attachment files of escrowed changes from their authors. This organization cannot read those changes,
 * so it asks the author which files they have. Runs on the organization's event loop.
 */
final class EscrowFileDownloader {
    private static final int MAX_CONCURRENT = 4;
    private static final Backoff RETRY_SECONDS = Backoff.doubling(1, 16_384);

    /** How long an author is skipped after a timeout, so that approvals do not wait for one timeout each. */
    private static final Duration PAUSE_AFTER_TIMEOUT = Duration.ofSeconds(30);

    private static final Duration WARNING_INTERVAL = Duration.ofHours(1);
    private static final Logger LOG = LoggerFactory.getLogger(EscrowFileDownloader.class);

    private final StoreExecutor store;
    private final InstantSource clock;
    private final AttachmentFileService files;
    private final PeerFileClient peers;
    private final ReviewResumer reviews;
    private final Set<ChangeId> inProgress = new HashSet<>();
    private final Map<OrganizationId, Instant> pausedUntil = new HashMap<>();
    private final Map<OrganizationId, Instant> nextWarning = new HashMap<>();
    private boolean stopped;

    EscrowFileDownloader(
            MemberServiceDependencies context,
            AttachmentFileService files,
            PeerFileClient peers,
            ReviewResumer reviews) {
        this.store = context.store();
        this.clock = context.clock();
        this.files = files;
        this.peers = peers;
        this.reviews = reviews;
    }

    void fetchDue() {
        if (!stopped && inProgress.size() < MAX_CONCURRENT) {
            store.read(session -> new EscrowTable(session).dueDownloads(clock.instant(), 2 * MAX_CONCURRENT))
                    .onComplete(due -> due.forEach(this::start), EscrowFileDownloader::logFailure);
        }
    }

    void stop() {
        stopped = true;
    }

    private void start(Download download) {
        if (inProgress.size() < MAX_CONCURRENT && inProgress.add(download.change())) {
            list(download)
                    .compose(names -> SequentialFutures.each(names, file -> fetch(download, file)))
                    .onFailure(failure -> onFailure(download, failure))
                    .transform(result -> finish(download, result.succeeded()))
                    .onComplete(either -> inProgress.remove(download.change()))
                    .onComplete(v -> fetchDue(), EscrowFileDownloader::logFailure);
        }
    }

    private Future<List<Digest>> list(Download download) {
        return clock.instant().isBefore(pausedUntil.getOrDefault(download.author(), Instant.MIN))
                ? Future.failedFuture("an earlier request has timed out")
                : peers.escrowFiles(download.author(), download.change());
    }

    /**
     * Downloads a file even if it is already stored for another reason. An author could otherwise obtain any file, or
     * prevent its erasure, by listing its name.
     */
    private Future<Void> fetch(Download download, Digest file) {
        if (!files.hasStorage()) {
            return Future.failedFuture("this service has no setting 'store.attachments'");
        }
        return store.read(session -> new EscrowTable(session).holdsFileFor(download.author(), file))
                .compose(known -> known ? files.hasIntact(file) : Future.succeededFuture(false))
                .compose(stored -> stored
                        ? Future.<Void>succeededFuture()
                        : peers.download(download.author(), file, AttachmentReference.MAX_BYTES))
                .compose(v -> store.update(session -> new EscrowTable(session).addFile(download.change(), file)));
    }

    private Future<Void> finish(Download download, boolean succeeded) {
        Instant retry = clock.instant().plusSeconds(RETRY_SECONDS.delay(download.tries()));
        return reviews.resumeAfter(download.change(), download.card(), session -> {
            if (succeeded) {
                new EscrowTable(session).finishDownload(download.change());
            } else {
                new EscrowTable(session).postponeDownload(download.change(), retry);
            }
            return download.tries() == 0;
        });
    }

    private void onFailure(Download download, Throwable failure) {
        Instant now = clock.instant();
        if (CrossOrganizationHttpClient.isTimeout(failure)) {
            pausedUntil.put(download.author(), now.plus(PAUSE_AFTER_TIMEOUT));
        }
        if (now.isAfter(nextWarning.getOrDefault(download.author(), Instant.MIN))) {
            nextWarning.put(download.author(), now.plus(WARNING_INTERVAL));
            LOG.atWarn()
                    .addKeyValue("organization", download.author())
                    .addKeyValue("change", download.change())
                    .addKeyValue("failure", CrossOrganizationHttpClient.truncate(String.valueOf(failure.getMessage())))
                    .log("failed to fetch escrow copies of an organization's attachment files; retrying later");
        }
    }

    private static void logFailure(Throwable failure) {
        PeriodicTaskScheduler.logFailure("process escrow copies", failure);
    }
}
