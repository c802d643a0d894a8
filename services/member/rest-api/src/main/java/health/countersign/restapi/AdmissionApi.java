package health.countersign.restapi;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.member.access.ApiScopes;
import health.countersign.member.admission.AdmissionClient;
import health.countersign.member.admission.AdmissionPlanner;
import health.countersign.member.admission.AdmissionRequest;
import health.countersign.member.admission.TreatmentMatcher;
import health.countersign.member.admission.TreatmentQuery;
import health.countersign.member.admission.UnfollowedAdmissionFinder;
import health.countersign.member.api.ReadModelReadyGate;
import health.countersign.member.api.RequestParameterParser;
import health.countersign.member.api.SharedApiDependencies;
import health.countersign.member.audit.AccessAuditor;
import health.countersign.member.submit.Submitter;
import health.countersign.platform.auth.Caller;
import health.countersign.platform.http.ApiResponse;
import health.countersign.platform.http.BearerAuthHandler;
import health.countersign.platform.http.Cancellation;
import health.countersign.platform.http.JsonBodyParser;
import health.countersign.platform.http.Problems;
import health.countersign.rules.resource.FhirJsonCodec;
import health.countersign.store.audit.AuditAction;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.proposal.ProposalOutbox.OutboxRecord;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.time.Duration;
import java.util.Optional;

/** The endpoints at which other providers' services look up their patients, and ask to be admitted to their cards. */
final class AdmissionApi {
    private static final Duration WINDOW = Duration.ofMinutes(10);
    private static final int MAX_LOOKUPS = 3_000;
    private static final int MAX_ADMISSIONS = 600;
    private static final int MAX_BODY_BYTES = 32_768;

    private final SharedApiDependencies member;
    private final QueryRateLimiter lookups;
    private final QueryRateLimiter admissions;

    AdmissionApi(SharedApiDependencies member) {
        this.member = member;
        this.lookups = new QueryRateLimiter(MAX_LOOKUPS, WINDOW, member.clock());
        this.admissions = new QueryRateLimiter(MAX_ADMISSIONS, WINDOW, member.clock());
    }

    void mount(Router router) {
        router.post(AdmissionClient.LOOKUPS).handler(this::lookUp);
        router.post("/v1/cards/:card/admissions").handler(this::admit);
    }

    private void lookUp(RoutingContext context) {
        Caller caller = peer(context, lookups);
        TreatmentQuery query = TreatmentQuery.parse(body(context));
        member.store()
                .read(Cancellation.of(context), session -> {
                    TreatmentMatcher matcher = new TreatmentMatcher(member.self(), session, caller.requestTime());
                    matcher.requireReady(query, caller.organization());
                    return matcher.find(query, caller.organization());
                })
                .compose(result -> result.found().isEmpty()
                        ? Future.succeededFuture(result)
                        : member.auditor()
                                .record(caller, result.found(), AuditAction.PATIENT_LOOKUP, query.purpose())
                                .map(result))
                .compose(result -> ApiResponse.json(
                                200,
                                AdmissionClient.response(result.disclosed()).toBuffer())
                        .send(context))
                .onFailure(context::fail);
    }

    private void admit(RoutingContext context) {
        Caller caller = peer(context, admissions);
        AdmissionRequest request = AdmissionRequest.parse(RequestParameterParser.card(context), body(context));
        Submitter submitter = member.pipeline().submitter();
        member.store()
                .write(session -> sign(session, caller, request))
                .recover(failure -> AccessAuditor.auditFailure(
                        failure,
                        409,
                        () -> member.auditor()
                                .record(
                                        caller,
                                        request.card(),
                                        AuditAction.PATIENT_LOOKUP,
                                        request.query().purpose())))
                .compose(signed -> signed.map(submitter::send).orElseGet(Future::succeededFuture))
                .compose(_ -> ApiResponse.json(
                                202,
                                JsonObject.of("card", request.card().value()).toBuffer())
                        .send(context))
                .onFailure(context::fail);
    }

    /** The handover is planned and signed in one transaction, so that no restriction can be stored in between. */
    private Optional<OutboxRecord> sign(SqlSession session, Caller caller, AdmissionRequest request) {
        return new AdmissionPlanner(member.self(), session, caller.requestTime())
                .plan(request, caller.organization())
                .map(handover -> {
                    OutboxRecord signed = member.pipeline().submitter().signWithin(session, handover);
                    member.auditor()
                            .forWrites(caller, request.query().purpose())
                            .record(
                                    session,
                                    request.card(),
                                    UnfollowedAdmissionFinder.describe(signed.change(), request));
                    return signed;
                });
    }

    private Caller peer(RoutingContext context, QueryRateLimiter limiter) {
        Caller caller = BearerAuthHandler.caller(context, ApiScopes.ADMISSIONS);
        if (caller.organization().equals(member.self().id())) {
            throw Problems.forbidden("Only the service of another member calls this route.");
        }
        if (ReadModelReadyGate.isBehind(context)) {
            throw Problems.unavailable("This service may not know the patient's latest restrictions. Try again later.");
        }
        limiter.require(context, caller.organization().value());
        return caller;
    }

    private static JsonNode body(RoutingContext context) {
        JsonBodyParser.requireJson(context);
        byte[] body = JsonBodyParser.bytes(context);
        if (body.length > MAX_BODY_BYTES) {
            throw Problems.tooLarge("A lookup is limited to %d bytes.".formatted(MAX_BODY_BYTES));
        }
        return FhirJsonCodec.tryRead(body).orElseThrow(() -> Problems.malformed("The body must be a JSON object."));
    }
}
