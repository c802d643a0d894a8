package health.countersign.member.attachment;

import health.countersign.domain.Backoff;
import health.countersign.domain.Digest;
import health.countersign.domain.Header;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.ReviewResponse;
import health.countersign.member.identity.LocalMember;
import health.countersign.member.reviewer.Reviewer;
import health.countersign.member.runtime.MemberServiceDependencies;
import health.countersign.member.runtime.StoreExecutor;
import health.countersign.member.submit.Submitter;
import health.countersign.platform.PeriodicTaskScheduler;
import health.countersign.platform.auth.CrossOrganizationHttpClient;
import health.countersign.platform.client.HttpStatusException;
import health.countersign.store.check.CheckCardEntries;
import health.countersign.store.check.CheckTaskQueue;
import health.countersign.store.content.AttachmentReference;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.entry.AttachmentTable;
import health.countersign.store.entry.AttachmentTable.Row;
import health.countersign.store.entry.AttachmentTable.State;
import health.countersign.store.entry.EntryTable;
import health.countersign.store.entry.EntryTable.EntryVersion;
import health.countersign.store.entry.EscrowTable;
import health.countersign.store.entry.FileDeletionCandidateTable;
import health.countersign.store.entry.MissingDataRepository;
import health.countersign.store.ledger.CardTable;
import health.countersign.store.ledger.CommittedChangeTable;
import health.countersign.store.proposal.ProposalTable;
import io.vertx.core.Future;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Downloads attachment files from other organizations and verifies them. Then reviews the changes that were waiting for
 * those files. Runs on the organization's event loop.
 */
public final class AttachmentDownloader {
    private static final long POLL_MILLIS = 5_000;
    private static final long REVIEWER_POLL_MILLIS = 500;
    private static final long SWEEP_MILLIS = 3_600_000;
    private static final int MAX_CONCURRENT = 4;
    private static final int MAX_ERRORS_PER_ATTEMPT = 5;

    /** The number of attempts, about a day's worth, after which a file whose sources are unreachable is lost. */
    private static final int UNREACHABLE_TRIES = 180;

    private static final Backoff RETRY_SECONDS = Backoff.doubling(1, 512);

    /**
     * How long attachment files are retained after their change's deadline. The author may resubmit an expired change
     * with the same files.
     */
    private static final Duration RETENTION_AFTER_DEADLINE = Duration.ofDays(30);

    private static final Logger LOG = LoggerFactory.getLogger(AttachmentDownloader.class);

    private final LocalMember self;
    private final MemberServiceDependencies context;
    private final StoreExecutor work;
    private final Reviewer reviewer;
    private final ReviewResumer reviews;
    private final AttachmentFileService files;
    private final PeerFileClient peers;
    private final EscrowFileDownloader escrow;
    private final Set<Digest> inProgress = new HashSet<>();
    private final List<Long> timers = new ArrayList<>();

    /**
     * Creates the downloader.
     *
     * @param client the client for other organizations' services; without one, no files can be fetched
     */
    public AttachmentDownloader(
            LocalMember self,
            MemberServiceDependencies context,
            AttachmentFileService files,
            Optional<CrossOrganizationHttpClient> client,
            Reviewer reviewer,
            Submitter submitter) {
        this.self = self;
        this.context = context;
        this.files = files;
        this.peers = new PeerFileClient(client, files);
        this.work = context.store();
        this.reviewer = reviewer;
        this.reviews = new ReviewResumer(work, reviewer, submitter);
        this.escrow = new EscrowFileDownloader(context, files, peers, reviews);
        if (client.isPresent() && files.hasStorage()) {
            reviewer.escrow().enableDownloads();
        }
    }

    public void start() {
        work.updateDeferred(session -> new AttachmentTable(session).recheckUnreadable())
                .onFailure(AttachmentDownloader::logFailure);
        timers.add(context.vertx().setPeriodic(POLL_MILLIS, tick -> fetchAllDue()));
        timers.add(context.vertx().setPeriodic(REVIEWER_POLL_MILLIS, tick -> fetchForReviewer()));
        timers.add(context.vertx().setPeriodic(POLL_MILLIS, SWEEP_MILLIS, tick -> sweep()));
    }

    public void stop() {
        timers.forEach(context.vertx()::cancelTimer);
        timers.clear();
        escrow.stop();
    }

    /**
     * Starts downloading immediately if the reviewer needs new attachment files. Does nothing if the reviewer has
     * requested no files since the previous call.
     */
    public void fetchForReviewer() {
        if (reviewer.pollFilesNeeded()) {
            // Wait until the earlier database write that marked the files for download has completed. Writes run in
            // order, so it is enough to submit an empty write and wait for that one.
            work.write(session -> null).onComplete(v -> fetchAllDue(), AttachmentDownloader::logFailure);
        }
    }

    private void fetchAllDue() {
        fetchDue();
        escrow.fetchDue();
    }

    private void fetchDue() {
        if (timers.isEmpty() || inProgress.size() == MAX_CONCURRENT) {
            return;
        }
        work.read(session -> new AttachmentTable(session)
                        .dueForFetch(context.clock().instant(), files.hasStorage(), 2 * MAX_CONCURRENT))
                .onSuccess(rows -> rows.forEach(this::startFetch))
                .onFailure(AttachmentDownloader::logFailure);
    }

    private void startFetch(Row row) {
        Digest file = row.attachment().file();
        if (inProgress.size() < MAX_CONCURRENT && inProgress.add(file)) {
            files.check(row.attachment())
                    .compose(state -> state == State.WANTED ? fetch(row) : Future.succeededFuture(state))
                    .compose(state -> state == State.HELD && row.card().isCheck()
                            ? verifyCheck(row)
                            : Future.succeededFuture(state))
                    .compose(
                            state -> complete(row, state),
                            failure -> postpone(row, String.valueOf(failure.getMessage()), UNREACHABLE_TRIES))
                    .onComplete(either -> inProgress.remove(file))
                    .onComplete(v -> fetchDue(), AttachmentDownloader::logFailure);
        }
    }

    /** A check's file must also have the content that its entry describes, such as lines that add up. */
    private Future<State> verifyCheck(Row row) {
        return files.readAll(row.attachment())
                .compose(plain -> work.read(session -> {
                    EntryVersion entry = new EntryTable(session)
                            .at(row.change(), row.position())
                            .orElseThrow();
                    return CheckCardEntries.describes(row.card(), entry, plain) ? State.HELD : State.UNREADABLE;
                }));
    }

    /** Fetches a file from the first source that has it. Returns {@code WANTED} if every source responds 404. */
    private Future<State> fetch(Row row) {
        List<String> errors = new ArrayList<>();
        return work.read(session -> sources(session, row))
                .compose(sources -> fetchFromAny(row.attachment(), sources.iterator(), errors))
                .compose(fetched -> {
                    if (fetched) {
                        return checkDownloaded(row);
                    }
                    return errors.isEmpty()
                            ? Future.succeededFuture(State.WANTED)
                            : Future.failedFuture(String.join("; ", errors));
                });
    }

    private Future<Boolean> fetchFromAny(
            AttachmentReference file, Iterator<OrganizationId> sources, List<String> errors) {
        if (!sources.hasNext() || errors.size() == MAX_ERRORS_PER_ATTEMPT) {
            return Future.succeededFuture(false);
        }
        OrganizationId source = sources.next();
        return peers.download(source, file.file(), file.size()).map(true).recover(failure -> {
            if (!(failure instanceof HttpStatusException response && response.status() == 404)) {
                errors.add(source + ": " + failure.getMessage());
            }
            return fetchFromAny(file, sources, errors);
        });
    }

    private Future<State> checkDownloaded(Row row) {
        return files.check(row.attachment())
                .compose(state -> state == State.WANTED
                        ? Future.failedFuture(
                                "the file is missing or corrupt in the attachment storage after the download")
                        : Future.succeededFuture(state));
    }

    /**
     * Returns the members that may have a file: the author and approvers of its change, and the card's other parties,
     * which include the escrow holders. If there are many, each attempt starts with other ones.
     */
    private List<OrganizationId> sources(SqlSession session, Row row) {
        Header header =
                new ProposalTable(session).proposal(row.change()).orElseThrow().header();
        Stream<OrganizationId> approvers = new CommittedChangeTable(session)
                .find(row.change()).stream()
                        .flatMap(committed -> committed.evidence().approvals().stream())
                        .map(ReviewResponse::organization);
        Stream<OrganizationId> parties = Stream.concat(
                        Stream.of(header.parties()), new CardTable(session).parties(row.card()).stream())
                .flatMap(each -> self.epoch().members(each).stream());
        List<OrganizationId> all = Stream.of(Stream.of(header.author()), approvers, parties)
                .flatMap(some -> some)
                .distinct()
                .filter(other -> !other.equals(self.id()) && self.document().reads(other, header.section()))
                .collect(Collectors.toCollection(ArrayList::new));
        Collections.rotate(all, -row.tries() * MAX_ERRORS_PER_ATTEMPT);
        all.sort(Comparator.comparing(other -> !peers.hasEndpoint(other)));
        return all;
    }

    /** Stores the result of an attempt, and resumes the review of the change if it needs no other file. */
    private Future<Void> complete(Row row, State state) {
        if (state == State.WANTED) {
            // The first responses are not final, because a source may still be fetching the file or the ledger.
            return postpone(row, "no other organization provides the file", MissingDataRepository.OVERDUE_TRIES);
        }
        return reviews.resumeAfter(row.change(), row.card(), session -> {
            AttachmentTable attachments = new AttachmentTable(session);
            if (!attachments.setState(row, state)) {
                new FileDeletionCandidateTable(session).add(row.attachment().file(), Instant.EPOCH);
                return false;
            }
            if (row.card().isCheck()) {
                new CheckTaskQueue(session).onFileArrived(row.card());
            }
            return attachments.worstState(row.change()) != State.WANTED;
        });
    }

    /**
     * Postpones the next fetch with exponential backoff, from one second up to several minutes.
     *
     * @param triesUntilLost the number of attempts after which this kind of failure marks the file as lost
     */
    private Future<Void> postpone(Row row, String failure, int triesUntilLost) {
        LOG.atWarn()
                .addKeyValue("change", row.change())
                .addKeyValue("failure", CrossOrganizationHttpClient.truncate(failure))
                .log("failed to fetch an attachment file; retrying later");
        Instant retry = context.clock().instant().plusSeconds(RETRY_SECONDS.delay(row.tries()));
        return work.update(
                session -> new AttachmentTable(session).postpone(row, retry, row.tries() + 1 >= triesUntilLost));
    }

    private void sweep() {
        Instant before = context.clock().instant().minus(RETENTION_AFTER_DEADLINE);
        work.updateDeferred(session -> {
                    new AttachmentTable(session).release(before);
                    new EscrowTable(session).release(before);
                })
                .compose(v -> files.sweep())
                .onFailure(AttachmentDownloader::logFailure);
    }

    private static void logFailure(Throwable failure) {
        PeriodicTaskScheduler.logFailure("process attachments", failure);
    }
}
