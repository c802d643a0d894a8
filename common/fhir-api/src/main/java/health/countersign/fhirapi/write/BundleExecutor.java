package health.countersign.fhirapi.write;

import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.domain.Bytes;
import health.countersign.domain.CardId;
import health.countersign.domain.ChangeId;
import health.countersign.fhirapi.plan.BundlePlan;
import health.countersign.fhirapi.plan.BundleRequest;
import health.countersign.fhirapi.plan.BundleRequest.Entry;
import health.countersign.fhirapi.plan.BundleRequest.Kind;
import health.countersign.fhirapi.plan.BundleRequest.Sender;
import health.countersign.fhirapi.plan.ChangePartitioner;
import health.countersign.fhirapi.plan.ConditionalWrite;
import health.countersign.fhirapi.plan.EntryDecision;
import health.countersign.fhirapi.plan.PatientCardFinder;
import health.countersign.fhirapi.plan.ResourceWrite;
import health.countersign.fhirapi.plan.ResponseEntries;
import health.countersign.fhirapi.response.Issue;
import health.countersign.fhirapi.response.Renderer;
import health.countersign.fhirapi.response.WrittenVersion;
import health.countersign.fhirapi.write.FhirWriter.Deadlines;
import health.countersign.member.runtime.StoreExecutor;
import health.countersign.member.submit.Submission;
import health.countersign.member.submit.Submitter;
import health.countersign.platform.SequentialFutures;
import health.countersign.platform.http.Problem;
import health.countersign.platform.http.Problems;
import health.countersign.store.ProposalGroups;
import health.countersign.store.engine.Session;
import health.countersign.store.entry.ResourceRepository;
import health.countersign.store.entry.StoredResource;
import health.countersign.store.proposal.IdempotencyKeyTable;
import health.countersign.store.proposal.IdempotencyKeyTable.DuplicateRequestException;
import io.vertx.core.Future;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Writes the entries of one Bundle with as few changes as possible. If a change is refused because of some of its
 * entries, the remaining entries are submitted again. Confined to one event loop.
 */
public final class BundleExecutor {
    private static final Bytes EMPTY = Bytes.of(new byte[0]);

    private final BundleRequest bundle;
    private final Sender sender;
    private final FhirWriter writer;
    private final StoreExecutor store;
    private final InstantSource clock;
    private final BundlePlan plan;
    private final ResponseEntries responses;
    /** Shared by all changes of the Bundle, because a large Bundle may contain many references that never resolve. */
    private final Deadlines deadlines;

    private final Map<Integer, ObjectNode> results = new HashMap<>();
    private final Map<ChangeId, Set<RequestKey>> requestKeys = new HashMap<>();
    private final Map<CardId, ObjectNode> failedCards = new HashMap<>();
    private boolean planStored;
    private boolean undecided;
    private int round;

    /**
     * Creates an executor for a planned Bundle.
     *
     * @param planStored whether the plan was stored when the same Bundle was received earlier
     */
    public BundleExecutor(
            BundleRequest bundle,
            FhirWriter writer,
            StoreExecutor store,
            InstantSource clock,
            BundlePlan plan,
            boolean planStored) {
        this.bundle = bundle;
        this.sender = bundle.sender();
        this.writer = writer;
        this.store = store;
        this.clock = clock;
        this.plan = plan;
        this.responses = sender.responses();
        this.planStored = planStored;
        this.deadlines = new Deadlines(sender.deadline(), clock.millis() + Submitter.TIMEOUT_MILLIS);
    }

    /** Signals that a concurrent request was first, so this request must be planned again. */
    public static final class JoinedException extends RuntimeException {
        JoinedException() {
            super("a concurrent request was submitted first", null, false, false);
        }
    }

    /** Signals that the resource of a conditional create already exists or is being created. */
    private static final class ExistsException extends RuntimeException {
        private final transient Optional<StoredResource> resource;
        private final transient Optional<ChangeId> change;

        ExistsException(Optional<StoredResource> resource, Optional<ChangeId> change) {
            super("the resource already exists", null, false, false);
            this.resource = resource;
            this.change = change;
        }
    }

    /** The indexes of the entries that were submitted in one change. */
    private record SubmittedGroup(List<Integer> indexes, ChangeId findOrSubmit) {}

    /** Writes all entries. The result maps the index of each written or refused entry to its response entry. */
    public Future<Map<Integer, ObjectNode>> write() {
        List<List<Integer>> groups = ChangePartitioner.of(plan.writes());
        return (bundle.isTransaction() ? writeAtomically(groups) : send(groups)).map(results);
    }

    /** Returns whether any change was not decided in time. */
    public boolean isUndecided() {
        return undecided;
    }

    /**
     * Releases the request keys after the client has its response, so that the same Bundle counts as a new request. If
     * anything is undecided, the keys are retained and a retry joins the pending changes.
     */
    public void releaseKeys() {
        if (!undecided) {
            requestKeys.forEach(writer::releaseKeys);
        }
    }

    /** Writes all groups atomically: either all are committed or none. */
    private Future<Void> writeAtomically(List<List<Integer>> groups) {
        if (groups.isEmpty()) {
            return Future.succeededFuture();
        }
        Optional<Problem> splitProblem = TransactionSplitCheck.of(groups, plan.writes(), writer.supportsGroups());
        if (splitProblem.isPresent()) {
            return Future.failedFuture(splitProblem.get().exception());
        }
        return findOrSubmit(groups)
                .compose(change -> writer.follow(change, sender.deadline()))
                .compose(outcome -> {
                    if (outcome instanceof ChangeOutcome.Committed committed) {
                        return recordWritten(
                                groups.stream().flatMap(List::stream).toList(), committed.change());
                    }
                    if (outcome instanceof ChangeOutcome.Failed failed) {
                        return Future.failedFuture(Issue.inBundle(failed.problem(), groups.get(failed.part()))
                                .exception());
                    }
                    undecided = true;
                    ChangeId change = ((ChangeOutcome.Undecided) outcome).change();
                    return writer.outages()
                            .compose(outages -> Future.failedFuture(
                                    FhirWriter.timeoutProblem(change, outages).exception()));
                });
    }

    private Future<Void> send(List<List<Integer>> groups) {
        List<SubmittedGroup> sent = new ArrayList<>();
        List<List<Integer>> retries = new ArrayList<>();
        return SequentialFutures.each(groups, group -> submit(group, sent))
                .compose(v -> SequentialFutures.each(sent, each -> follow(each, retries)))
                .compose(v -> {
                    round++;
                    return retries.isEmpty() ? Future.succeededFuture() : send(retries);
                });
    }

    private Future<Void> submit(List<Integer> group, List<SubmittedGroup> sent) {
        ObjectNode withoutCard = failedCards.get(plan.writes().get(group.get(0)).card());
        if (withoutCard != null) {
            group.forEach(index -> results.put(index, withoutCard));
            return Future.succeededFuture();
        }
        return findOrSubmit(List.of(group))
                .onSuccess(change -> sent.add(new SubmittedGroup(group, change)))
                .<Void>mapEmpty()
                .recover(failure -> handleSubmitFailure(group, sent, failure));
    }

    /**
     * Returns the id of the last change for these entries. It reuses the change of an earlier identical request, or
     * submits a new one.
     */
    private Future<ChangeId> findOrSubmit(List<List<Integer>> groups) {
        List<Integer> group = groups.stream().flatMap(List::stream).toList();
        RequestKey part = RequestKey.request(sender.caller(), requestText(group));
        RequestKey whole = RequestKey.request(sender.caller(), bundle.fingerprint());
        Map<RequestKey, Bytes> keys = new LinkedHashMap<>(Map.of(part, EMPTY));
        if (!planStored) {
            keys.put(whole, EntryDecision.bytes(plan.decisions()));
        }
        List<ConditionalWrite> conditions = group.stream()
                .flatMap(index -> Optional.ofNullable(plan.conditions().get(index)).stream())
                .toList();
        conditions.forEach(condition -> keys.put(RequestKey.condition(condition), EMPTY));
        return writer.findExisting(part)
                .compose(existing -> existing.isPresent()
                        ? join(existing.get().change())
                        : writer.submit(
                                        groups.stream().map(this::submission).toList(),
                                        keys,
                                        sender,
                                        session -> {
                                            refuse(session, conditions);
                                            rejectSecondCard(session, group);
                                        },
                                        deadlines)
                                .recover(failure -> failure instanceof DuplicateRequestException other
                                        ? handleKeyConflict(other, Set.copyOf(List.of(part.key(), whole.key())))
                                        : Future.failedFuture(failure)))
                .onSuccess(change -> {
                    planStored = true;
                    requestKeys.put(change, Set.copyOf(List.of(part, whole)));
                });
    }

    /**
     * Handles a request key that another change already holds.
     *
     * @param keys the keys of this Bundle; any other key is the condition of another request
     */
    private Future<ChangeId> handleKeyConflict(DuplicateRequestException other, Set<IdempotencyKeyTable.Key> keys) {
        ChangeId change = other.result().change();
        return keys.contains(other.key())
                ? join(change)
                : Future.failedFuture(new ExistsException(Optional.empty(), Optional.of(change)));
    }

    /**
     * Joins a change that an identical request created. Without that request's plan we cannot map the change to Bundle
     * entries, so the caller must plan again.
     */
    private Future<ChangeId> join(ChangeId change) {
        return planStored ? Future.succeededFuture(change) : Future.failedFuture(new JoinedException());
    }

    /** Fails if a resource that was absent when the Bundle was planned now exists. */
    private static void refuse(Session session, List<ConditionalWrite> conditions) {
        conditions.forEach(condition -> condition.find(session).ifPresent(found -> {
            throw new ExistsException(Optional.of(found), Optional.empty());
        }));
    }

    /** Fails if the person already has another card. Two requests may register the same new person concurrently. */
    private void rejectSecondCard(Session session, List<Integer> group) {
        PatientCardFinder people =
                new PatientCardFinder(session, sender.caller().organization());
        group.stream()
                .filter(index -> plan.writes().get(index).opens())
                .forEach(index -> people.card(
                                request(index), plan.writes().get(index).resource())
                        .filter(card -> !card.equals(plan.writes().get(index).card()))
                        .ifPresent(card -> {
                            throw planStored ? inProgress().exception() : new JoinedException();
                        }));
    }

    private String requestText(List<Integer> group) {
        return bundle.kind() == Kind.SINGLE && round == 0
                ? bundle.fingerprint()
                : bundle.fingerprint() + " " + group + " " + round;
    }

    private Submission submission(List<Integer> group) {
        return ResourceWrite.submission(group.stream().map(plan.writes()::get).toList(), sender.reason());
    }

    /**
     * Handles a submission that failed before anything was signed. If a single entry may be the cause, splits the group
     * and submits the halves.
     */
    private Future<Void> handleSubmitFailure(List<Integer> group, List<SubmittedGroup> sent, Throwable failure) {
        boolean exists = failure instanceof ExistsException;
        Problem problem = Problems.of(failure, 500);
        if (!exists && problem.status() == 500) {
            return Future.failedFuture(failure);
        }
        if (group.size() > 1 && (exists || isAboutContent(problem))) {
            return SequentialFutures.each(halves(group), half -> submit(half, sent));
        }
        if (exists) {
            return handleExisting(group, sent, (ExistsException) failure);
        }
        refuse(group, problem);
        return Future.succeededFuture();
    }

    private Future<Void> handleExisting(List<Integer> group, List<SubmittedGroup> sent, ExistsException found) {
        int index = group.get(0);
        if (found.change.isPresent()) {
            ChangeId change = found.change.get();
            return writer.follow(change, sender.deadline()).compose(outcome -> {
                if (outcome instanceof ChangeOutcome.Undecided) {
                    markUndecided(group, change);
                    return Future.succeededFuture();
                }
                return submit(group, sent);
            });
        }
        if (request(index).isUpdate()) {
            refuse(group, inProgress());
            return Future.succeededFuture();
        }
        plan.disclosedCards().add(found.resource.orElseThrow().card());
        return store.read(session -> new Renderer(new ResourceRepository(session)).render(found.resource.get()))
                .map(rendered -> results.put(index, responses.existing(rendered, bundle.kind() == Kind.SINGLE)))
                .mapEmpty();
    }

    public static Problem inProgress() {
        return Problem.of(
                        409,
                        "under-way",
                        "Request in progress",
                        "A concurrent request has just created this resource. Try again.")
                .asRetryable();
    }

    private static boolean isAboutContent(Problem problem) {
        return Set.of(409, 412, 413, 422).contains(problem.status());
    }

    private static List<List<Integer>> halves(List<Integer> group) {
        int half = (group.size() + 1) / 2;
        return List.of(group.subList(0, half), group.subList(half, group.size()));
    }

    /**
     * Records a failure for these entries. A retryable failure leaves the Bundle undecided, so that a retry completes
     * the remaining work.
     */
    private void refuse(List<Integer> group, Problem problem) {
        undecided |= problem.retryable();
        group.forEach(index -> {
            results.put(index, ResponseEntries.refused(problem));
            ResourceWrite write = plan.writes().get(index);
            if (write.opens()) {
                failedCards.put(
                        write.card(),
                        problem.retryable() ? ResponseEntries.refused(problem) : ResponseEntries.withoutCard());
            }
        });
    }

    private Future<Void> follow(SubmittedGroup sent, List<List<Integer>> retries) {
        return writer.follow(sent.findOrSubmit(), sender.deadline()).compose(outcome -> {
            if (outcome instanceof ChangeOutcome.Committed committed) {
                return recordWritten(sent.indexes(), committed.change());
            }
            if (outcome instanceof ChangeOutcome.Failed failed) {
                List<List<Integer>> remaining = handleFailedChange(sent.indexes(), failed.problem());
                if (clock.millis() < sender.deadline()) {
                    retries.addAll(remaining);
                } else {
                    remaining.forEach(indexes -> markUndecided(indexes, sent.findOrSubmit()));
                }
            } else {
                markUndecided(sent.indexes(), sent.findOrSubmit());
            }
            return Future.succeededFuture();
        });
    }

    /** Marks these entries as undecided. A retry of the same Bundle resumes with this change. */
    private void markUndecided(List<Integer> indexes, ChangeId change) {
        undecided = true;
        indexes.forEach(index -> results.put(index, ResponseEntries.undecided(change)));
    }

    /** Builds the responses for the entries of a committed change and of the other changes in its group. */
    private Future<Void> recordWritten(List<Integer> indexes, ChangeId change) {
        return store.read(session -> {
                    ResourceRepository resources = new ResourceRepository(session);
                    return new ProposalGroups(session)
                            .upTo(change).stream()
                                    .flatMap(part -> resources.changedBy(part).stream()
                                            .map(resource -> WrittenVersion.of(resources, resource, part)))
                                    .collect(Collectors.toMap(WrittenVersion::entry, written -> written));
                })
                .onSuccess(all -> indexes.forEach(
                        index -> results.put(index, responses.written(version(index, all), request(index)))))
                .mapEmpty();
    }

    /**
     * Returns the request entry for a planned write. An entry that is written to several cards appears only once in the
     * request.
     */
    private Entry request(int index) {
        List<Entry> entries = bundle.entries();
        return entries.get(
                index < entries.size()
                        ? index
                        : plan.decisions().get(index).sameAs().orElseThrow());
    }

    /**
     * Returns the written version of an entry. A single resource is not looked up by name, because an earlier release
     * may have assigned its id.
     */
    private WrittenVersion version(int index, Map<String, WrittenVersion> all) {
        return bundle.kind() == Kind.SINGLE
                ? all.values().iterator().next()
                : all.get(plan.writes().get(index).entry().name());
    }

    /**
     * Handles the failure of a change, or of a change that it requires. Returns the groups of entries to submit again.
     */
    private List<List<Integer>> handleFailedChange(List<Integer> group, Problem problem) {
        if (problem.code().equals("requirement-rejected")) {
            return List.of(group);
        }
        List<Issue> issues = Issue.of(problem);
        List<Integer> bad = new ArrayList<>();
        List<Integer> good = new ArrayList<>();
        for (int i = 0; i < group.size(); i++) {
            int index = i;
            (issues.stream().anyMatch(issue -> issue.refersToEntry(index)) ? bad : good).add(group.get(i));
        }
        if (group.size() == 1 || !isAboutContent(problem)) {
            refuse(group, problem);
            return List.of();
        }
        if (bad.isEmpty()) {
            return halves(group);
        }
        bad.forEach(index -> refuse(List.of(index), Issue.forEntry(problem, group.indexOf(index))));
        return good.isEmpty() ? List.of() : List.of(good);
    }
}
