package health.countersign.member.submit;

import health.countersign.domain.CardId;
import health.countersign.domain.ChangeId;
import health.countersign.domain.ReviewResponse;
import health.countersign.domain.Section;
import health.countersign.member.identity.SearchIndexCache;
import health.countersign.member.runtime.ChangeUpdateNotifier;
import health.countersign.member.runtime.StoreExecutor;
import health.countersign.member.submit.CompanionChanges.SignedChanges;
import health.countersign.platform.PeriodicTaskScheduler;
import health.countersign.platform.http.Problem;
import health.countersign.platform.http.Problems;
import health.countersign.platform.log.EventLog;
import health.countersign.platform.log.Topic;
import health.countersign.rules.resource.Site;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.ledger.SiteCardTable;
import health.countersign.store.proposal.AutoResubmissionTable;
import health.countersign.store.proposal.ProposalOutbox;
import health.countersign.store.proposal.ProposalOutbox.OutboxRecord;
import health.countersign.store.proposal.StoredProposal;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;

/**
 * Publishes proposed changes to Kafka. Each is first signed and stored in the outbox table. The stored bytes are then
 * sent, with retries, until Kafka acknowledges them.
 */
public final class Submitter {
    public static final long TIMEOUT_MILLIS = 3_000;
    /** The timeout for a handover that a submission depends on. */
    private static final long HANDOVER_MILLIS = 10_000;

    private static final long ADMISSION_RETRY_MILLIS = 50;

    private final Vertx vertx;
    private final StoreExecutor store;
    private final ProposalSigner signer;
    private final EventLog log;
    private final ChangeUpdateNotifier waiters;
    private final AdmissionController admission;
    private final WriteGate gate;
    private final Set<ChangeId> unconfirmed;

    private final SiteAttributor attributor;

    /** @param ledgerNanos supplies the ledger's recent latency per batch, in nanoseconds */
    public Submitter(
            Vertx vertx,
            StoreExecutor store,
            ProposalSigner signer,
            EventLog log,
            ChangeUpdateNotifier waiters,
            LongSupplier ledgerNanos) {
        this.vertx = vertx;
        this.store = store;
        this.signer = signer;
        this.log = log;
        this.waiters = waiters;
        this.admission = new AdmissionController(System::nanoTime, ledgerNanos);
        this.gate = new WriteGate(vertx, signer.self(), store);
        this.unconfirmed = new LinkedHashSet<>();
        this.attributor = SiteAttributor.NONE;
        waiters.onDecided(admission::onDecided);
    }

    private Submitter(Submitter shared, Site site) {
        this.vertx = shared.vertx;
        this.store = shared.store;
        this.signer = shared.signer;
        this.log = shared.log;
        this.waiters = shared.waiters;
        this.admission = shared.admission;
        this.gate = shared.gate;
        this.unconfirmed = shared.unconfirmed;
        this.attributor = new SiteAttributor(Optional.of(site));
    }

    /** Returns a submitter that shares this one's limits and outbox, and writes in the name of a site. */
    public Submitter forSite(Site site) {
        return new Submitter(this, site);
    }

    public WriteGate gate() {
        return gate;
    }

    /** Starts a periodic task that resends the proposals that Kafka has not acknowledged. */
    public void start(PeriodicTaskScheduler periodicTasks) {
        periodicTasks.every(Duration.ofSeconds(2), "read the outbox", this::resend);
    }

    /**
     * Submits a change. The future succeeds once the signed proposal has been written to Kafka. Under overload, the
     * change is rejected before it is signed.
     *
     * @param group one change, or several that are committed together. The future returns the last one.
     * @param inTransaction a callback that makes further writes in the same database transaction that stores the signed
     *     proposal
     */
    public Future<OutboxRecord> submit(
            List<Submission> group,
            CompanionChanges companions,
            ErasedDataCheckMode registration,
            BiConsumer<SqlSession, OutboxRecord> inTransaction) {
        return admission.admit(last(group).section())
                ? signAdmitted(new SigningRequest(group, companions, registration, inTransaction), TIMEOUT_MILLIS)
                        .compose(signed -> Future.all(
                                        signed.all().stream().map(this::send).toList())
                                .map(signed.last()))
                : Future.failedFuture(overloaded().exception());
    }

    /** The changes of one request, with the options for signing them. */
    private record SigningRequest(
            List<Submission> group,
            CompanionChanges companions,
            ErasedDataCheckMode registration,
            BiConsumer<SqlSession, OutboxRecord> inTransaction) {}

    /**
     * Signs and stores an additional change in the database transaction of another submission. Pass the result to
     * {@link #send(OutboxRecord)} once that submission has succeeded.
     *
     * @throws ProblemException if this organization cannot propose the change now
     */
    public OutboxRecord signWithin(SqlSession session, Submission submission) {
        try {
            return session.inSavepoint(
                    () -> signer.sign(session, List.of(submission), false).get(0));
        } catch (DependencyPendingException pending) {
            throw Problems.unavailable(
                    "This service has not received the card's encryption keys yet. Try again later.");
        }
    }

    /**
     * Submits changes with low priority. If the service is overloaded, the changes wait instead of being rejected
     * immediately. Use this method for callers that will wait for the commit anyway. The future succeeds when the
     * proposals are signed and stored, which is before they reach Kafka.
     *
     * @param group one change, or several that are committed together. If there are several, only the last one is
     *     passed to {@code inTransaction} and returned in the future.
     * @param admissionMillis how many milliseconds to wait under overload before the change is rejected
     * @param referenceMillis how many milliseconds to wait for referenced entries to arrive
     */
    public Future<OutboxRecord> enqueue(
            List<Submission> group,
            CompanionChanges companions,
            ErasedDataCheckMode registration,
            BiConsumer<SqlSession, OutboxRecord> inTransaction,
            long admissionMillis,
            long referenceMillis) {
        if (admission.admitLowPriority(last(group).section())) {
            return signAdmitted(new SigningRequest(group, companions, registration, inTransaction), referenceMillis)
                    .onSuccess(signed -> signed.all().forEach(this::send))
                    .map(SignedChanges::last);
        }
        return waiters.allowedWait(admissionMillis) > 0
                ? vertx.timer(ADMISSION_RETRY_MILLIS)
                        .compose(v -> enqueue(
                                group,
                                companions,
                                registration,
                                inTransaction,
                                admissionMillis - ADMISSION_RETRY_MILLIS,
                                referenceMillis))
                : Future.failedFuture(overloaded().exception());
    }

    /**
     * Signs and stores a change that this service generates itself. The change is resubmitted until it is approved or
     * rejected.
     *
     * @param audit records the change in the audit log, in the database transaction that stores the signed proposal
     */
    public Future<OutboxRecord> enqueue(Submission submission, BiConsumer<SqlSession, ChangeId> audit) {
        return enqueue(
                List.of(submission),
                CompanionChanges.NONE,
                ErasedDataCheckMode.NEW,
                (session, outboxRecord) -> {
                    new AutoResubmissionTable(session).add(outboxRecord.change(), submission.deadline());
                    audit.accept(session, outboxRecord.change());
                },
                TIMEOUT_MILLIS,
                TIMEOUT_MILLIS);
    }

    private Future<SignedChanges> signAdmitted(SigningRequest request, long referenceMillis) {
        Section section = last(request.group()).section();
        return sign(request, Math.max(1, referenceMillis), false)
                .onSuccess(signed -> admission.onSigned(section, signed.last().change()))
                .onFailure(failure -> admission.onRefused(section));
    }

    private static <T> T last(List<T> all) {
        return all.get(all.size() - 1);
    }

    private static Problem overloaded() {
        return Problem.of(
                        503,
                        "too-many-changes",
                        "Too many pending changes",
                        "This change was not submitted, because changes are arriving faster than they"
                                + " can be confirmed. Try again later.")
                .asRetryable();
    }

    /**
     * Withdraws one of this organization's proposals and stops resubmitting it. If it was already resubmitted, the
     * latest attempt is withdrawn. Validators then reject the proposal, unless enough organizations have already
     * approved it. The future succeeds when Kafka has the withdrawal.
     *
     * @return the id of the withdrawn change
     */
    public Future<ChangeId> withdraw(ChangeId change) {
        return store.write(session -> {
                    attributor.requireAuthorOf(session, change);
                    return signer.withdraw(session, change);
                })
                .compose(withdrawalResult -> {
                    StoredProposal proposal = withdrawalResult.proposal();
                    return send(withdrawalResult.refusal(), proposal.header().card())
                            .map(proposal.change());
                });
    }

    /**
     * Withdraws a pending change that opens a card, so that it is proposed again with a substitute among its parties.
     * Does nothing if the change is no longer pending.
     */
    public Future<Void> reopen(CardId card, ChangeId opening) {
        return store.write(session -> new ProposalWithdrawalSigner(signer.self(), session).withdrawForRescue(opening))
                .compose(refusal -> refusal.map(signed -> send(signed, card)).orElseGet(Future::succeededFuture));
    }

    /** Publishes a user's stored approval or refusal of a proposal. The future succeeds when Kafka has it. */
    public Future<Void> send(ReviewResponse response, CardId card) {
        return log.append(
                        Topic.ANSWERS,
                        signer.lane(card),
                        response.organization().value(),
                        List.of(response.event()))
                .mapEmpty();
    }

    /**
     * Signs a group of changes. The changes may need data that this organization has not received yet, such as a
     * referenced resource. In that case, this method waits, and tries again whenever the card is updated. If a FHIR
     * reference is still unresolved when the wait times out, its target is assumed to be outside the card.
     *
     * @param remedied whether an earlier attempt has started the handover that the changes wait for
     */
    private Future<SignedChanges> sign(SigningRequest request, long timeoutMillis, boolean remedied) {
        long begin = System.nanoTime();
        Future<Void> update = waiters.awaitUpdate(last(request.group()).card(), timeoutMillis);
        return signAndStore(request, true).recover(failure -> {
            if (!(failure instanceof DependencyPendingException pending)) {
                return Future.failedFuture(failure);
            }
            if (!remedied && pending.remedy().isPresent()) {
                return start(request, pending.remedy().get()).compose(_ -> sign(request, HANDOVER_MILLIS, true));
            }
            return update.compose(v -> {
                long left = timeoutMillis - TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - begin);
                if (left > 0) {
                    return sign(request, left, remedied);
                }
                return pending.problem().isPresent()
                        ? reject(pending)
                        : signAndStore(request, false).recover(Submitter::reject);
            });
        });
    }

    /** A change that the remedy needs is audited like the other changes that the service adds to a request. */
    private Future<Void> start(SigningRequest request, DependencyPendingException.Remedy remedy) {
        return store.write(session -> remedy.start(session).map(change -> {
                    OutboxRecord signed = signWithin(session, change);
                    new AutoResubmissionTable(session).add(signed.change(), change.deadline());
                    request.companions().audit().accept(session, signed);
                    return signed;
                }))
                .compose(signed -> signed.map(this::send).orElseGet(Future::succeededFuture));
    }

    /** Fails with the HTTP error for a dependency that did not arrive in time. Other failures are passed on. */
    private static <T> Future<T> reject(Throwable failure) {
        return Future.failedFuture(
                failure instanceof DependencyPendingException pending
                                && pending.problem().isPresent()
                        ? pending.problem().get().exception()
                        : failure);
    }

    private Future<SignedChanges> signAndStore(SigningRequest request, boolean complete) {
        List<Submission> group = request.group();
        return store.write(session -> {
                    attributor.requireAllowed(session, group, signer.clock().instant());
                    session.asSite(attributor.site().map(Site::id), visible -> {
                        group.forEach(
                                submission -> new ErasedDataCheck(visible).check(submission, request.registration()));
                        return null;
                    });
                    SignedChanges signed = request.companions().sign(session, signer, attributor, group, complete);
                    request.inTransaction().accept(session, signed.last());
                    return Map.entry(signed, signedAsSent(session, group, signed.requested()));
                })
                .onSuccess(result -> result.getValue().forEach(index -> {
                    OutboxRecord change = result.getKey().requested().get(index);
                    signer.self()
                            .searchIndexCache()
                            .prepareInBackground(
                                    store,
                                    change.card(),
                                    change.change(),
                                    group.get(index).resources());
                }))
                .map(Map.Entry::getKey);
    }

    /** Returns the indexes of the large changes to which the signer has added neither derived Consents nor tags. */
    private List<Integer> signedAsSent(SqlSession session, List<Submission> group, List<OutboxRecord> records) {
        return IntStream.range(0, group.size())
                .filter(index -> {
                    Submission sent = group.get(index);
                    return sent.resources().size() >= SearchIndexCache.MIN_ENTRIES
                            && sent.section() != Section.CONSENT
                            && !attributor.changes(sent)
                            && !(sent.section().holdsClaims()
                                    && new SiteCardTable(session)
                                            .ownerOf(records.get(index).change())
                                            .isPresent());
                })
                .boxed()
                .toList();
    }

    /** Publishes a signed and stored proposal to Kafka. If Kafka does not acknowledge it, it is sent again later. */
    public Future<Void> send(OutboxRecord outboxRecord) {
        return log.append(
                        Topic.PROPOSALS,
                        outboxRecord.lane(),
                        outboxRecord.card().value(),
                        outboxRecord.record().array())
                .onFailure(failure -> store.run(() -> unconfirmed.add(outboxRecord.change())))
                .mapEmpty();
    }

    private Future<?> resend() {
        if (unconfirmed.isEmpty()) {
            return Future.succeededFuture();
        }
        List<ChangeId> toResend = List.copyOf(unconfirmed);
        return store.read(session -> toResend.stream()
                        .flatMap(change -> new ProposalOutbox(session).find(change).stream())
                        .toList())
                .onSuccess(records -> {
                    toResend.forEach(unconfirmed::remove);
                    records.forEach(this::send);
                });
    }
}
