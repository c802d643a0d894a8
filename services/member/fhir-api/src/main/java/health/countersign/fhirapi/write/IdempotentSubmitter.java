package health.countersign.fhirapi.write;

import health.countersign.domain.Bytes;
import health.countersign.domain.ChangeId;
import health.countersign.fhirapi.plan.BundleRequest;
import health.countersign.fhirapi.plan.BundleRequest.Kind;
import health.countersign.fhirapi.plan.ConditionalWriteQuery;
import health.countersign.fhirapi.plan.DirectoryEntryMatcher;
import health.countersign.fhirapi.plan.EntryDecision;
import health.countersign.fhirapi.plan.PatientCardFinder;
import health.countersign.fhirapi.plan.RequestedResourceWrite;
import health.countersign.fhirapi.write.FhirWriter.Deadlines;
import health.countersign.member.citation.ClaimCitationCollector;
import health.countersign.member.submit.Submission;
import health.countersign.member.submit.Submitter;
import health.countersign.store.ProposalGroupFinder;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.ledger.ImportedCardTable;
import health.countersign.store.proposal.IdempotencyKeyTable.DuplicateRequestException;
import health.countersign.store.proposal.ProposalTable;
import health.countersign.store.proposal.StoredProposal;
import io.vertx.core.Future;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;

/**
 * Submits the entries of one Bundle idempotently, so that a repeated request does not create a second change. A
 * repeated request is recognized by its idempotency keys, which are stored until the client has received its response.
 * An instance must be used from only one event loop.
 */
final class IdempotentSubmitter {
    private static final Bytes EMPTY = Bytes.of(new byte[0]);

    private final PlannedBundle bundle;
    private final FhirWriter writer;
    /**
     * The deadlines that all changes of the Bundle share. Each change may have to wait for a referenced resource to
     * arrive. If each change had its own timeout, these waits would add up, and a large Bundle would take too long.
     */
    private final Deadlines deadlines;

    private final ClaimCitationCollector.Completer citations;
    /** The idempotency key of the whole Bundle. The Bundle's write plan is stored under it. */
    private final DerivedIdempotencyKey bundleKey;

    private final Map<ChangeId, Set<DerivedIdempotencyKey>> heldKeys = new HashMap<>();
    private boolean planStored;

    /**
     * Creates a submitter for one Bundle.
     *
     * @param planStored true if the write plan was loaded from an earlier attempt to write the same Bundle, false if it
     *     is new
     */
    IdempotentSubmitter(PlannedBundle bundle, FhirWriter writer, InstantSource clock, boolean planStored) {
        this.bundle = bundle;
        this.writer = writer;
        this.deadlines = new Deadlines(bundle.sender().deadline(), clock.millis() + Submitter.TIMEOUT_MILLIS);
        this.citations = writer.citationsFor(bundle.sender(), deadlines);
        this.bundleKey = DerivedIdempotencyKey.request(bundle.request());
        this.planStored = planStored;
    }

    /**
     * Exception that rolls back a submission's database transaction, because a concurrent request has created the same
     * resource or card.
     */
    private static final class Rollback extends RuntimeException {
        private final transient SubmitResult result;

        Rollback(SubmitResult result) {
            super(
                    "the submission was rolled back, because a concurrent request created the same resource or"
                            + " card",
                    null,
                    false,
                    false);
            this.result = result;
        }
    }

    /**
     * Submits one change for each group of Bundle entries. The changes are committed atomically. If an identical
     * request has already submitted the entries, returns the existing change instead. The future fails only for an
     * internal error.
     *
     * @param round how many times the server itself has already resubmitted entries of this request. Each round gets
     *     its own idempotency key, so that a resubmission is not discarded as a duplicate.
     */
    Future<SubmitResult> submit(List<List<Integer>> groups, int round) {
        List<Integer> indexes = groups.stream().flatMap(List::stream).toList();
        // The providers of a patient's Bundle do not store the plan, so that the patient's part can still be planned
        // again. A new plan finds those providers by their identifiers.
        boolean preliminary = !planStored
                && bundle.writesDirectory(indexes)
                && !bundle.request().writesOnlyDirectoryTypes();
        DerivedIdempotencyKey key = DerivedIdempotencyKey.request(
                bundle.sender().caller(), requestText(indexes, round), validity(preliminary));
        return writer.findExisting(key)
                .compose(existing -> existing.isPresent()
                        ? Future.succeededFuture(join(existing.get().change(), key))
                        : create(groups, indexes, key))
                .recover(failure -> toResult(failure, key))
                .onSuccess(result -> {
                    if (result instanceof SubmitResult.Submitted submitted) {
                        planStored |= !preliminary;
                        heldKeys.put(submitted.change(), Set.copyOf(List.of(key, bundleKey)));
                    }
                });
    }

    /** A stored plan belongs to its changes, so their keys must not expire while that plan is in use. */
    private DerivedIdempotencyKey.Validity validity(boolean preliminary) {
        if (preliminary) {
            return DerivedIdempotencyKey.Validity.UNDECIDED;
        }
        return planStored ? DerivedIdempotencyKey.Validity.ALWAYS : bundleKey.validity();
    }

    /** Releases the Bundle's idempotency keys, so that the same Bundle is then treated as a new request. */
    void releaseKeys() {
        heldKeys.forEach(writer::releaseKeys);
    }

    private Future<SubmitResult> create(List<List<Integer>> groups, List<Integer> indexes, DerivedIdempotencyKey key) {
        Map<DerivedIdempotencyKey, Bytes> keys = new LinkedHashMap<>(Map.of(key, EMPTY));
        if (!planStored && !key.undecidedOnly()) {
            keys.put(bundleKey, EntryDecision.bytes(bundle.plan().decisions()));
        }
        List<ConditionalWriteQuery> conditions = indexes.stream()
                .flatMap(index -> Optional.ofNullable(bundle.plan().conditions().get(index)).stream())
                .toList();
        conditions.forEach(condition -> keys.put(DerivedIdempotencyKey.condition(condition), EMPTY));
        BiConsumer<SqlSession, ChangeId> precondition = (session, change) -> {
            findProviderConflict(session, change, indexes)
                    .or(() -> findConflict(session, conditions, indexes))
                    .or(() -> findMergeConflict(session, change, indexes))
                    .ifPresent(conflict -> {
                        throw new Rollback(conflict);
                    });
            recordImportedCards(session, indexes);
        };
        return Future.all(groups.stream()
                        .map(this::submission)
                        .map(citations::complete)
                        .toList())
                .compose(completed -> writer.submit(
                        completed.list(),
                        indexes.stream().map(bundle::labelEffect).toList(),
                        keys,
                        bundle.sender(),
                        precondition,
                        deadlines))
                .map(SubmitResult.Submitted::new);
    }

    /** The Patient of an import can be committed before its visits are signed, and would look like a registration. */
    private void recordImportedCards(SqlSession session, List<Integer> indexes) {
        if (bundle.sender().lenient() && bundle.request().kind() != Kind.SINGLE) {
            indexes.stream()
                    .map(bundle::write)
                    .filter(RequestedResourceWrite::opens)
                    .forEach(patient -> new ImportedCardTable(session).add(patient.card()));
        }
    }

    /**
     * Checks whether a concurrent request has already created a resource or card that this Bundle is about to create.
     * That can happen after the Bundle's writes were planned. Runs on the database's writer thread.
     */
    private Optional<SubmitResult> findConflict(
            SqlSession session, List<ConditionalWriteQuery> conditions, List<Integer> indexes) {
        Optional<SubmitResult> existing = conditions.stream()
                .flatMap(condition -> condition.find(session).stream())
                .findFirst()
                .map(SubmitResult.ResourceExists::new);
        if (existing.isPresent() || !opensSecondCard(session, indexes)) {
            return existing;
        }
        return Optional.of(
                planStored
                        ? new SubmitResult.Refused(BundleExecutor.inProgress().exception())
                        : new SubmitResult.PlanObsolete());
    }

    /**
     * Returns whether these entries would create a second card for a patient. A concurrent request might have
     * registered the same patient since this Bundle was planned.
     */
    private boolean opensSecondCard(SqlSession session, List<Integer> indexes) {
        PatientCardFinder people =
                new PatientCardFinder(session, bundle.sender().caller().organization());
        return indexes.stream()
                .filter(index -> bundle.write(index).opens())
                .anyMatch(index -> people.card(
                                bundle.entry(index), bundle.write(index).resource())
                        .filter(card -> !card.equals(bundle.write(index).card()))
                        .isPresent());
    }

    /** Checks whether a concurrent request has listed a provider that the just signed change adds to the directory. */
    private Optional<SubmitResult> findProviderConflict(SqlSession session, ChangeId change, List<Integer> indexes) {
        List<RequestedResourceWrite> added = indexes.stream()
                .filter(bundle.plan().newProviders()::contains)
                .map(bundle::write)
                .toList();
        if (planStored || added.isEmpty()) {
            return Optional.empty();
        }
        List<ChangeId> signed = new ProposalGroupFinder(session)
                .of(new ProposalTable(session).find(change).orElseThrow()).stream()
                        .map(StoredProposal::change)
                        .toList();
        DirectoryEntryMatcher directory =
                new DirectoryEntryMatcher(session, added.get(0).card(), signed);
        return added.stream()
                        .anyMatch(write -> directory.conflictsWithNew(
                                write.entry().type(), write.entry().id(), write.resource()))
                ? Optional.of(new SubmitResult.PlanObsolete())
                : Optional.empty();
    }

    private Optional<SubmitResult> findMergeConflict(SqlSession session, ChangeId change, List<Integer> indexes) {
        return !planStored && new MergeConflictCheck(bundle).isOvertaken(session, change, indexes)
                ? Optional.of(new SubmitResult.PlanObsolete())
                : Optional.empty();
    }

    private Future<SubmitResult> toResult(Throwable failure, DerivedIdempotencyKey key) {
        if (failure instanceof Rollback rollback) {
            return Future.succeededFuture(rollback.result);
        }
        if (failure instanceof DuplicateRequestException duplicate) {
            // Find out why an idempotency key is already in use. If it is this Bundle's own key, an identical request
            // was submitted earlier. Otherwise, a different request is running the same conditional create.
            boolean sameRequest =
                    duplicate.key().equals(key.key()) || duplicate.key().equals(bundleKey.key());
            ChangeId change = duplicate.result().change();
            return Future.succeededFuture(sameRequest ? join(change, key) : new SubmitResult.ResourcePending(change));
        }
        SubmitResult.Refused refused = new SubmitResult.Refused(failure);
        return refused.problem().status() == 500 ? Future.failedFuture(failure) : Future.succeededFuture(refused);
    }

    /**
     * Reuses the change that an earlier, identical request created. Only that request's write plan tells which Bundle
     * entries the change contains. If the plan has not been loaded, returns {@code PlanObsolete} so that the caller
     * starts over.
     */
    private SubmitResult join(ChangeId change, DerivedIdempotencyKey key) {
        return planStored || key.undecidedOnly() ? new SubmitResult.Submitted(change) : new SubmitResult.PlanObsolete();
    }

    private String requestText(List<Integer> indexes, int round) {
        BundleRequest request = bundle.request();
        return request.kind() == Kind.SINGLE && round == 0
                ? request.fingerprint()
                : request.fingerprint() + " " + indexes + " " + round;
    }

    private Submission submission(List<Integer> group) {
        String reason = bundle.request().reasonFor(bundle.write(group.get(0)).card());
        return bundle.plan().submission(group, reason);
    }
}
