package health.countersign.claims.pas;

import health.countersign.claims.authorization.RequestEvidenceService;
import health.countersign.fhirapi.plan.BundleRequest.Sender;
import health.countersign.fhirapi.write.FhirWriter;
import health.countersign.member.api.SharedApiDependencies;
import health.countersign.member.billing.LimitedWriterCheck;
import health.countersign.member.submit.Submission;
import health.countersign.platform.http.Problems;
import health.countersign.rules.resource.FhirJsonCodec;
import io.vertx.core.Future;
import java.util.Optional;

/** Stores a PAS request exactly once, and waits for the payer's receipt and decision. Confined to one event loop. */
record PasSubmitService(SharedApiDependencies member, FhirWriter writer, RequestEvidenceService evidence) {
    private static final int MAX_ATTEMPTS = 5;

    /** Rolls back the signing of a request, because a competing request was signed first. */
    private static final class ObsoletePlanException extends RuntimeException {
        ObsoletePlanException() {
            super("a concurrent request has the same identifier or updates the same request", null, false, false);
        }
    }

    /**
     * Submits a request. The future fails with 504 if there is no receipt by the sender's deadline.
     *
     * @param decisionDeadline the time at which a pended response is returned, in epoch milliseconds
     */
    public Future<PasReader.Submitted> submit(Sender sender, PasBundle bundle, long decisionDeadline) {
        if (!new LimitedWriterCheck(member.self().epoch(), member.self().id()).mayWrite("Claim")) {
            throw Problems.forbidden("This organization may not write claims. Send the request to the"
                    + " requesting provider's own service.");
        }
        return store(sender, bundle, MAX_ATTEMPTS)
                .compose(request -> writer.awaitCommit(request.change(), sender.deadline())
                        .compose(v -> awaitDecision(sender, bundle, request, decisionDeadline)));
    }

    private Future<OwnRequest> store(Sender sender, PasBundle bundle, int attempts) {
        return member.store()
                .read(session -> new RequestPlanner(member.self(), session, sender, bundle)
                        .plan(member.clock().instant()))
                .compose(plan -> plan instanceof RequestPlan.Create create
                        ? create(sender, bundle, create)
                        : repeat(bundle, (RequestPlan.Repeat) plan))
                .recover(failure -> {
                    if (!(failure instanceof ObsoletePlanException)) {
                        return Future.failedFuture(failure);
                    }
                    return attempts > 1
                            ? store(sender, bundle, attempts - 1)
                            : Future.failedFuture(RequestPlanner.underWay());
                });
    }

    private Future<OwnRequest> create(Sender sender, PasBundle bundle, RequestPlan.Create plan) {
        Submission claim = plan.submission();
        return writer.submitClaim(
                        sender,
                        claim,
                        assessed -> evidence.attach(assessed, bundle.bytes(), bundle.tree()),
                        session -> {
                            if (plan.isObsolete().test(session)) {
                                throw new ObsoletePlanException();
                            }
                        })
                .map(change ->
                        new OwnRequest(claim.card(), change, claim.resources().get(0), Optional.empty()));
    }

    private Future<OwnRequest> repeat(PasBundle bundle, RequestPlan.Repeat plan) {
        return plan.toCompare()
                .map(earlier -> evidence.read(earlier)
                        .compose(bytes ->
                                member.store().compute(() -> bundle.hasSameContent(FhirJsonCodec.readExact(bytes)))))
                .orElseGet(() -> Future.succeededFuture(true))
                .compose(same -> same
                        ? Future.succeededFuture(plan.earlier())
                        : Future.failedFuture(RequestPlanner.conflict(plan.earlier())));
    }

    private Future<PasReader.Submitted> awaitDecision(
            Sender sender, PasBundle bundle, OwnRequest request, long deadline) {
        return member.waiters()
                .awaitUntil(
                        request.card(),
                        () -> deadline - member.clock().millis(),
                        () -> member.store()
                                .read(session -> new PasReader(
                                                member.self(),
                                                session,
                                                sender.caller()
                                                        .at(member.clock().instant()),
                                                sender.baseUrl())
                                        .respondTo(request, bundle)),
                        result -> result.succeeded() && result.result().awaitsDecision());
    }
}
