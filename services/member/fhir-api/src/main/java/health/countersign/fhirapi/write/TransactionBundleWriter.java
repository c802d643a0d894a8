package health.countersign.fhirapi.write;

import health.countersign.domain.ChangeId;
import health.countersign.fhirapi.response.OperationOutcomeIssue;
import health.countersign.fhirapi.write.BundleExecutor.Completion;
import health.countersign.member.submit.MixedAudienceProblem;
import health.countersign.platform.http.Problem;
import io.vertx.core.Future;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Writes the entries of a transaction Bundle atomically: either all are committed or none. Cards commit independently,
 * so the entries for the provider directory are an atomic step of their own, which comes first.
 */
record TransactionBundleWriter(
        PlannedBundle bundle, IdempotentSubmitter submitter, FhirWriter writer, EntryResponseCollector results) {
    /**
     * Writes one change for each group of Bundle entries. The future fails with an HTTP problem if the FHIR transaction
     * is refused.
     */
    Future<Completion> write(List<List<Integer>> groups) {
        Map<Boolean, List<List<Integer>>> steps =
                groups.stream().collect(Collectors.partitioningBy(bundle::writesDirectory));
        Optional<Problem> splitProblem = steps.values().stream()
                .filter(step -> !step.isEmpty())
                .flatMap(
                        step -> TransactionAtomicityCheck.of(step, bundle.plan().writes()).stream())
                .findFirst();
        if (splitProblem.isPresent()) {
            return Future.failedFuture(splitProblem.get().exception());
        }
        List<List<Integer>> patient = steps.get(false);
        return writeAtomically(steps.get(true), patient)
                .compose(completion -> completion == Completion.DONE
                        ? writeAtomically(patient, List.of())
                        : Future.succeededFuture(completion));
    }

    /**
     * Writes one step.
     *
     * @param next the next step. It is submitted if this step times out, because a timeout tells the client that the
     *     transaction is stored.
     */
    private Future<Completion> writeAtomically(List<List<Integer>> groups, List<List<Integer>> next) {
        if (groups.isEmpty()) {
            return Future.succeededFuture(Completion.DONE);
        }
        return submitter.submit(groups, 0).compose(result -> {
            if (result instanceof SubmitResult.Submitted submitted) {
                return follow(groups, submitted.change(), next);
            }
            if (result instanceof SubmitResult.Refused refused) {
                return writeInParts(groups, refused, next);
            }
            if (result instanceof SubmitResult.ResourcePending pending) {
                return awaitOther(pending.change());
            }
            return Future.succeededFuture(Completion.PLAN_OBSOLETE);
        });
    }

    /** Only the signer knows which billing entries are confidential. If it reports parts, each becomes a change. */
    private Future<Completion> writeInParts(
            List<List<Integer>> groups, SubmitResult.Refused refused, List<List<Integer>> next) {
        List<List<?>> parts = MixedAudienceProblem.parts(refused.problem());
        List<List<Integer>> split =
                groups.stream().flatMap(group -> split(group, parts).stream()).toList();
        if (split.size() == groups.size()) {
            return Future.failedFuture(refused.cause());
        }
        return TransactionAtomicityCheck.of(split, bundle.plan().writes())
                .<Future<Completion>>map(problem -> Future.failedFuture(problem.exception()))
                .orElseGet(() -> writeAtomically(split, next));
    }

    private List<List<Integer>> split(List<Integer> group, List<List<?>> parts) {
        List<List<Integer>> split = parts.stream()
                .map(names -> group.stream()
                        .filter(index ->
                                names.contains(bundle.write(index).entry().name()))
                        .toList())
                .filter(part -> !part.isEmpty())
                .toList();
        return split.isEmpty() ? List.of(group) : split;
    }

    /**
     * Waits for the outcome of a change that a concurrent request submitted. That change might create a resource that
     * one of this Bundle's conditional writes searches for. After the wait, the Bundle's writes must therefore be
     * planned again.
     */
    private Future<Completion> awaitOther(ChangeId change) {
        return writer.follow(change, bundle.sender().deadline())
                .compose(outcome -> outcome instanceof ChangeOutcome.Undecided
                        ? failWithTimeout(change)
                        : Future.succeededFuture(Completion.PLAN_OBSOLETE));
    }

    private Future<Completion> follow(List<List<Integer>> groups, ChangeId change, List<List<Integer>> next) {
        return writer.follow(change, bundle.sender().deadline()).compose(outcome -> {
            if (outcome instanceof ChangeOutcome.Committed committed) {
                return results.recordWritten(
                                groups.stream().flatMap(List::stream).toList(), committed.change())
                        .map(Completion.DONE);
            }
            if (outcome instanceof ChangeOutcome.Failed failed) {
                // The change wrote nothing, so a repetition of the request can safely be reviewed again.
                submitter.releaseKeys();
                int index = groups.size() - 1 - failed.followers();
                Problem problem = index < 0
                        ? failed.problem()
                        : OperationOutcomeIssue.inBundle(failed.problem(), groups.get(index));
                return Future.failedFuture(problem.exception());
            }
            return writeAtomically(next, List.of())
                    .compose(completion -> completion == Completion.DONE
                            ? failWithTimeout(((ChangeOutcome.Undecided) outcome).change())
                            : Future.succeededFuture(completion));
        });
    }

    private <T> Future<T> failWithTimeout(ChangeId change) {
        return writer.outages()
                .compose(outages -> Future.failedFuture(
                        FhirWriter.timeoutProblem(change, outages).exception()));
    }
}
