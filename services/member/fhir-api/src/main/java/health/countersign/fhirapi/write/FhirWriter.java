package health.countersign.fhirapi.write;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.domain.Bytes;
import health.countersign.domain.ChangeId;
import health.countersign.domain.Section;
import health.countersign.fhirapi.plan.BundlePlanner;
import health.countersign.fhirapi.plan.BundleRequest;
import health.countersign.fhirapi.plan.BundleRequest.Sender;
import health.countersign.fhirapi.plan.BundleWritableTypes;
import health.countersign.fhirapi.plan.ChangePartitioner;
import health.countersign.fhirapi.plan.RequestedResourceWrite;
import health.countersign.fhirapi.response.FhirResponseBuilder;
import health.countersign.member.api.SubmissionComponents;
import health.countersign.member.audit.WriteAuditor;
import health.countersign.member.card.PayerAudience;
import health.countersign.member.citation.ClaimCitationCollector;
import health.countersign.member.identity.LocalMember;
import health.countersign.member.label.CompanionUpdate;
import health.countersign.member.label.LabelEffect;
import health.countersign.member.repeat.AttachmentTexts;
import health.countersign.member.runtime.ChangeUpdateNotifier;
import health.countersign.member.runtime.StoreExecutor;
import health.countersign.member.submit.Submission;
import health.countersign.member.submit.Submitter;
import health.countersign.member.submit.WriteGate;
import health.countersign.platform.http.Problem;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.proposal.AutoResubmissionTable;
import health.countersign.store.proposal.IdempotencyKeyTable;
import health.countersign.store.proposal.IdempotencyKeyTable.StoredResult;
import health.countersign.store.proposal.ProposalOutbox.OutboxRecord;
import io.vertx.core.Future;
import java.time.InstantSource;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;

/** Submits the writes of FHIR clients idempotently, and waits for each change's outcome. Confined to one event loop. */
public final class FhirWriter {
    private final LocalMember self;
    private final StoreExecutor store;
    private final ClaimCitationCollector citations;
    private final Submitter submitter;
    private final ChangeUpdateNotifier waiters;
    private final InstantSource clock;
    private final ChangeOutcomeLookup outcomes;
    /**
     * The changes whose outcome has already been sent to the client. If the client repeats the request that created
     * such a change, the request is treated as new and not as a retry.
     */
    private final Set<ChangeId> answered = new HashSet<>();

    public FhirWriter(
            LocalMember self,
            StoreExecutor store,
            SubmissionComponents pipeline,
            ChangeUpdateNotifier waiters,
            InstantSource clock,
            ChangeOutcomeLookup outcomes) {
        this.self = self;
        this.store = store;
        this.citations = pipeline.citations();
        this.submitter = pipeline.submitter();
        this.waiters = waiters;
        this.clock = clock;
        this.outcomes = outcomes;
    }

    /**
     * The deadlines of a submission, in epoch milliseconds.
     *
     * @param until the time at which the change is rejected if the server is still too busy to accept it
     * @param referenceDeadline the time at which the server stops waiting for referenced entries to arrive from other
     *     organizations
     */
    record Deadlines(long until, long referenceDeadline) {}

    /** Returns whether this organization is a writer of a section. */
    public boolean writes(Section section) {
        return self.writes(section);
    }

    /** Returns a planner for the writes of a request by this organization. */
    public BundlePlanner planner(SqlSession session, BundleRequest request, AttachmentTexts texts) {
        return new BundlePlanner(session, request, BundleWritableTypes.of(self, request), self, texts);
    }

    /**
     * Returns a function whose values differ for resources that need separate changes, because their readers differ.
     */
    Function<JsonNode, String> audienceKey() {
        return ChangePartitioner.audienceKey(new PayerAudience(self.epoch()).isEnforced());
    }

    /** See {@link WriteGate#admit}. */
    public Future<Void> admit() {
        return submitter.gate().admit();
    }

    /** Returns the stored result of an earlier request with this idempotency key, if the key is still valid. */
    public Future<Optional<StoredResult>> findExisting(DerivedIdempotencyKey requestKey) {
        Set<ChangeId> done = Set.copyOf(answered);
        return store.read(session -> new IdempotencyKeyTable(session)
                .find(requestKey.key())
                .filter(storedResult -> requestKey.appliesTo(session, storedResult.change(), done)));
    }

    /**
     * Returns the completer that adds citations to the claims of one request. It stops requesting citations when the
     * sender has gone or its response is due. A repetition of the request continues with the remaining claims.
     */
    ClaimCitationCollector.Completer citationsFor(Sender sender, Deadlines deadlines) {
        long due = Math.max(deadlines.until(), deadlines.referenceDeadline());
        return citations.forRequest(
                sender.purpose(),
                sender.cancellation(),
                () -> clock.millis() > due,
                sender.caller().requestTime());
    }

    /**
     * Submits a change. The future fails with {@link IdempotencyKeyTable.DuplicateRequestException} if one of the
     * idempotency keys is in use. The method does not wait for Kafka, so a client gets a timely response even while
     * Kafka is slow or unavailable.
     *
     * @param group one change, or several changes to commit atomically; the future returns the id of the last change
     * @param labels the effects of labels on the entries of these changes
     * @param requestKeys the idempotency keys, each with the data to store under it
     * @param precondition a check that runs on the database's writer thread, and throws if the change must not be
     *     created
     */
    Future<ChangeId> submit(
            List<Submission> group,
            List<LabelEffect> labels,
            Map<DerivedIdempotencyKey, Bytes> requestKeys,
            Sender sender,
            BiConsumer<SqlSession, ChangeId> precondition,
            Deadlines deadlines) {
        Set<ChangeId> done = Set.copyOf(answered);
        WriteAuditor auditor = new WriteAuditor(sender.caller(), sender.purpose(), sender.originalSender(), clock);
        BiConsumer<SqlSession, OutboxRecord> inSameTransaction = (session, outboxRecord) -> {
            ChangeId change = outboxRecord.change();
            session.asSite(sender.caller().site(), visible -> {
                precondition.accept(visible, change);
                return null;
            });
            requestKeys.forEach((requestKey, note) ->
                    requestKey.acquire(session, new StoredResult("", change, note), done, clock.millis()));
            new AutoResubmissionTable(session).add(change, group.get(0).deadline());
            auditor.recordGroup(session, group, change);
        };
        return submitter
                .enqueue(
                        group,
                        auditor.audited(session ->
                                CompanionUpdate.submissions(session, labels, RequestedResourceWrite.DEADLINE)),
                        sender.registration(),
                        inSameTransaction,
                        deadlines.until() - clock.millis(),
                        deadlines.referenceDeadline() - clock.millis())
                .map(OutboxRecord::change)
                .onSuccess(sender.span()::linkChange);
    }

    /**
     * Submits a claim together with other changes, as one atomic group. The caller is responsible for idempotency.
     *
     * @param grouping returns the group, given the claim with its citations and its confidentiality
     * @param precondition runs on the database's writer thread, and throws if the changes must not be created
     */
    public Future<ChangeId> submitClaim(
            Sender sender,
            Submission claim,
            Function<Submission, Future<List<Submission>>> grouping,
            Consumer<SqlSession> precondition) {
        Deadlines deadlines = new Deadlines(sender.deadline(), clock.millis() + Submitter.TIMEOUT_MILLIS);
        return citationsFor(sender, deadlines)
                .complete(claim)
                .compose(grouping)
                .compose(group -> submit(
                        group,
                        List.of(),
                        Map.of(),
                        sender,
                        (session, change) -> precondition.accept(session),
                        deadlines));
    }

    /** Waits for a commit. The future fails with the cause of a rejection, or with 504 after {@code until}. */
    public Future<Void> awaitCommit(ChangeId change, long until) {
        return follow(change, until).compose(outcome -> {
            if (outcome instanceof ChangeOutcome.Undecided undecided) {
                return outages()
                        .compose(outages -> Future.failedFuture(
                                timeoutProblem(undecided.change(), outages).exception()));
            }
            return outcome instanceof ChangeOutcome.Failed failed
                    ? Future.failedFuture(failed.problem().exception())
                    : Future.succeededFuture();
        });
    }

    /**
     * Waits until a change is decided, and returns its outcome. If the deadline {@code until} (epoch milliseconds)
     * passes first, returns the change's current state.
     */
    public Future<ChangeOutcome> follow(ChangeId change, long until) {
        return waiters.awaitUntil(
                        new ChangeUpdateNotifier.Decision(change),
                        () -> until - clock.millis(),
                        () -> store.read(session -> outcomes.of(session, change)),
                        seen -> seen.result() instanceof ChangeOutcome.Undecided)
                .compose(outcome -> outcome instanceof ChangeOutcome.Replaced replaced
                        ? follow(replaced.by(), until)
                        : Future.succeededFuture(outcome));
    }

    /** Describes how far the review of a change has progressed, as in "2 of 4 reviewers have responded". */
    public Future<String> progress(ChangeId change) {
        return store.read(session -> outcomes.progress(session, change));
    }

    /**
     * Returns messages about current outages that can delay a commit. There is one message for each unavailable
     * component, such as Kafka.
     */
    public Future<List<String>> outages() {
        return waiters.outages();
    }

    /** Returns the 504 problem for a request that timed out before its change was decided. */
    public static Problem timeoutProblem(ChangeId change, List<String> outages) {
        String why = outages.isEmpty()
                ? "Other organizations have not responded to the change yet."
                : String.join(" ", outages) + " The change is stored, and processing will resume automatically.";
        Problem problem = Problem.of(
                        504, "undecided", "Decision pending", why + " Repeat the same request to get the outcome.")
                .asRetryable();
        return FhirResponseBuilder.withHeader(
                FhirResponseBuilder.withHeader(problem, "retry-after", "2"),
                "content-location",
                "/v1/proposals/" + change.hex());
    }

    /**
     * Releases the idempotency keys of a change after the client has its response. An identical request is then treated
     * as a new one.
     */
    void releaseKeys(ChangeId change, Set<DerivedIdempotencyKey> requestKeys) {
        answered.add(change);
        store.update(session -> {
                    IdempotencyKeyTable idempotencyKeys = new IdempotencyKeyTable(session);
                    requestKeys.stream()
                            .map(DerivedIdempotencyKey::key)
                            .filter(key -> idempotencyKeys
                                    .find(key)
                                    .filter(storedResult ->
                                            storedResult.change().equals(change))
                                    .isPresent())
                            .forEach(idempotencyKeys::remove);
                })
                .onSuccess(v -> answered.remove(change));
    }
}
