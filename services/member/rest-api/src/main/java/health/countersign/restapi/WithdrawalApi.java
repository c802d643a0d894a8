package health.countersign.restapi;

import health.countersign.domain.ChangeId;
import health.countersign.member.access.ApiScopes;
import health.countersign.member.api.RequestParameterParser;
import health.countersign.member.audit.AccessAuditor;
import health.countersign.member.identity.LocalMember;
import health.countersign.member.runtime.ChangeUpdateNotifier;
import health.countersign.member.runtime.StoreExecutor;
import health.countersign.member.submit.ProposalWithdrawalSigner;
import health.countersign.member.submit.Submitter;
import health.countersign.platform.auth.Caller;
import health.countersign.platform.http.ApiResponse;
import health.countersign.platform.http.BearerAuthHandler;
import health.countersign.platform.http.ProblemException;
import health.countersign.platform.http.PurposeOfUseParser;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.ledger.CommittedChangeTable;
import health.countersign.store.proposal.ProposalTable;
import health.countersign.store.proposal.StoredProposal;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.time.InstantSource;
import java.util.Optional;

/**
 * Handles {@code DELETE /v1/proposals/{change}}, which withdraws a proposed change that does not have enough approvals
 * yet. The validator decides whether the withdrawal arrived before the last required approval. The response is sent
 * once that decision is known.
 */
record WithdrawalApi(
        LocalMember self,
        StoreExecutor store,
        Submitter submitter,
        ChangeUpdateNotifier waiters,
        InstantSource clock,
        AccessAuditor auditor) {
    private static final long DEFAULT_WAIT_MILLIS = 10_000;

    /** The result of an author's attempt to withdraw a change. */
    private enum WithdrawalOutcome {
        WITHDRAWN,
        APPROVED,
        REJECTED,
        UNKNOWN
    }

    void mount(Router router) {
        router.delete("/v1/proposals/:change").handler(this::withdraw);
    }

    private void withdraw(RoutingContext context) {
        Caller caller = BearerAuthHandler.ownCaller(context, ApiScopes.WRITE, self.id());
        ChangeId requested = RequestParameterParser.change(context);
        Optional<String> purpose = PurposeOfUseParser.of(context.request());
        long waitMillis = RequestParameterParser.waitMillis(context);
        long until = clock.millis() + (waitMillis > 0 ? waitMillis : DEFAULT_WAIT_MILLIS);
        audit(caller, requested, purpose)
                .compose(v -> submitter.withdraw(requested))
                .compose(change ->
                        outcome(change, until).compose(withdrawalOutcome -> response(change, withdrawalOutcome)))
                .onSuccess(response -> response.send(context))
                .onFailure(context::fail);
    }

    /**
     * Records the withdrawal request in the access audit log before it takes effect. A request that fails is recorded
     * too, because its response reveals the state of the change.
     */
    private Future<Void> audit(Caller caller, ChangeId change, Optional<String> purpose) {
        return store.read(session -> new ProposalTable(session).summary(change))
                .compose(summary -> summary.isEmpty()
                        ? Future.succeededFuture()
                        : auditor.record(caller, summary.get().card(), "withdrawal " + change.hex(), purpose));
    }

    private Future<WithdrawalOutcome> outcome(ChangeId change, long until) {
        return waiters.awaitUntil(
                change,
                () -> until - clock.millis(),
                () -> store.read(session -> outcome(session, change)),
                result -> result.result() == WithdrawalOutcome.UNKNOWN);
    }

    private static WithdrawalOutcome outcome(SqlSession session, ChangeId change) {
        if (new CommittedChangeTable(session).isCommitted(change)) {
            return WithdrawalOutcome.APPROVED;
        }
        StoredProposal proposal = new ProposalTable(session).find(change).orElseThrow();
        return switch (proposal.state()) {
            case ENDORSED, COMMITTED -> WithdrawalOutcome.APPROVED;
            case EXPIRED, REJECTED ->
                proposal.isWithdrawn() || proposal.endedUnopposed()
                        ? WithdrawalOutcome.WITHDRAWN
                        : WithdrawalOutcome.REJECTED;
            default -> WithdrawalOutcome.UNKNOWN;
        };
    }

    private static Future<ApiResponse> response(ChangeId change, WithdrawalOutcome withdrawalOutcome) {
        return switch (withdrawalOutcome) {
            case WITHDRAWN ->
                Future.succeededFuture(ApiResponse.json(
                        200,
                        new JsonObject()
                                .put("change", change.hex())
                                .put("withdrawn", true)
                                .put("proposal", "/v1/proposals/" + change.hex())
                                .toBuffer()));
            case APPROVED -> Future.failedFuture(ProposalWithdrawalSigner.alreadyApproved());
            case REJECTED ->
                Future.failedFuture(new ProblemException(
                        409,
                        "already-rejected",
                        "Proposal already rejected",
                        "The proposal was rejected before it could be withdrawn."
                                + " See the proposal's report for the reason."));
            case UNKNOWN ->
                Future.failedFuture(new ProblemException(
                                504,
                                "timeout",
                                "Withdrawal pending",
                                "Timed out waiting for the result of the withdrawal."
                                        + " Repeat the request to find out whether it succeeded.")
                        .asRetryable());
        };
    }
}
