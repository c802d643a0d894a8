package health.countersign.fhirapi;

import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.domain.CardId;
import health.countersign.domain.ChangeId;
import health.countersign.fhirapi.plan.BundleResponseEntryBuilder;
import health.countersign.fhirapi.response.FhirResponseBuilder;
import health.countersign.fhirapi.response.ResultBundleBuilder;
import health.countersign.fhirapi.write.ChangeOutcome;
import health.countersign.fhirapi.write.FhirWriter;
import health.countersign.member.access.ResourceAccessPolicy;
import health.countersign.member.api.RequestParameterParser;
import health.countersign.member.audit.AccessAuditor;
import health.countersign.member.runtime.StoreExecutor;
import health.countersign.platform.auth.Caller;
import health.countersign.platform.auth.FhirPermissionExtent;
import health.countersign.platform.auth.SmartScopeOperation;
import health.countersign.platform.http.ApiResponse;
import health.countersign.platform.http.Problems;
import health.countersign.platform.http.PurposeOfUseParser;
import health.countersign.rules.resource.ResourceSectionTable;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.entry.LinkedCardFinder;
import health.countersign.store.entry.ResourceRepository;
import health.countersign.store.proposal.ProposalTable;
import health.countersign.store.proposal.StoredProposal;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Reports the outcome of a change to callers that did not wait for it ({@code Prefer: respond-async}). */
record AsyncWriteStatusApi(
        StoreExecutor store, FhirCallerAndParameterParser requests, FhirWriter writer, AccessAuditor auditor) {
    static final String PATH = "_async/";

    void mount(Router router) {
        router.get("/fhir/" + PATH + ":change").handler(this::status);
    }

    private void status(RoutingContext context) {
        Caller caller = requests.caller(context);
        ChangeId change = RequestParameterParser.change(context);
        Optional<String> purpose = PurposeOfUseParser.of(context.request());
        store.check(session -> requireVisible(session, caller, change))
                .compose(v -> writer.follow(change, 0))
                .compose(outcome -> audit(caller, change, purpose).map(outcome))
                .compose(outcome -> response(context, caller, outcome))
                .compose(response -> requests.send(context, response))
                .onFailure(context::fail);
    }

    /**
     * Responds with 404 if the caller's token is limited to one patient and the change is on another patient's card.
     * Also responds with 404 if the change is restricted and must not be announced.
     */
    private static void requireVisible(SqlSession session, Caller caller, ChangeId change) {
        Optional<Set<CardId>> own = Optional.of(caller.patients())
                .filter(patients -> !hasStaffScope(caller))
                .map(new LinkedCardFinder(session)::ofPatients);
        if (own.isPresent()
                && new ProposalTable(session)
                        .summary(change)
                        .filter(summary -> own.get().contains(summary.card()))
                        .isEmpty()) {
            throw Problems.notFound();
        }
        ResourceAccessPolicy access =
                ResourceAccessPolicy.of(new ResourceRepository(session), caller, SmartScopeOperation.READ);
        if (new ProposalTable(session)
                .find(change)
                .map(proposal -> access.conceals(proposal.header()))
                .orElse(caller.site().isPresent())) {
            throw Problems.notFound();
        }
    }

    private static boolean hasStaffScope(Caller caller) {
        return ResourceSectionTable.r4().types().stream()
                .anyMatch(type -> Stream.of(SmartScopeOperation.values())
                        .anyMatch(permission -> caller.access(permission, type) == FhirPermissionExtent.ALL));
    }

    private Future<Void> audit(Caller caller, ChangeId change, Optional<String> purpose) {
        return store.read(session -> new ProposalTable(session).summary(change))
                .compose(summary -> auditor.record(
                        caller,
                        summary.stream().map(StoredProposal.Summary::card).toList(),
                        FhirReadAndSearchApi.AUDIT_PREFIX + PATH + change.hex(),
                        purpose));
    }

    private Future<ApiResponse> response(RoutingContext context, Caller caller, ChangeOutcome outcome) {
        String baseUrl = requests.baseUrl(context);
        if (outcome instanceof ChangeOutcome.Undecided undecided) {
            return writer.progress(undecided.change())
                    .map(progress ->
                            new ApiResponse(202, Map.of("x-progress", progress, "retry-after", "2"), Buffer.buffer()));
        }
        ResultBundleBuilder bundle = new ResultBundleBuilder(baseUrl, "batch-response");
        BundleResponseEntryBuilder responses = new BundleResponseEntryBuilder(baseUrl);
        if (outcome instanceof ChangeOutcome.Failed failed) {
            bundle.add(BundleResponseEntryBuilder.refused(failed.problem()));
            return Future.succeededFuture(FhirResponseBuilder.of(200, bundle.build()));
        }
        ChangeId committed = ((ChangeOutcome.Committed) outcome).change();
        return store.read(session -> {
            FhirReadAndSearchApi.reader(session, caller, SmartScopeOperation.READ, baseUrl)
                    .versionsCreatedBy(committed)
                    .forEach(written -> bundle.add(responses.written(written)));
            ObjectNode body = bundle.build();
            return FhirResponseBuilder.of(200, body);
        });
    }
}
