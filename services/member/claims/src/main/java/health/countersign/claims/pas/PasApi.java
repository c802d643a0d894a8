package health.countersign.claims.pas;

import health.countersign.claims.authorization.RequestEvidenceService;
import health.countersign.domain.CardId;
import health.countersign.fhirapi.FhirCallerAndParameterParser;
import health.countersign.fhirapi.FhirReadAndSearchApi;
import health.countersign.fhirapi.FhirSettings;
import health.countersign.fhirapi.plan.BundleRequest.Sender;
import health.countersign.fhirapi.response.FhirResponseBuilder;
import health.countersign.fhirapi.write.FhirWriter;
import health.countersign.member.api.RequestParameterParser;
import health.countersign.member.api.SharedApiDependencies;
import health.countersign.platform.auth.Caller;
import health.countersign.platform.auth.FhirPermissionExtent;
import health.countersign.platform.auth.SmartScopeOperation;
import health.countersign.platform.http.ApiResponse;
import health.countersign.platform.http.PreferHeaderParser;
import health.countersign.platform.http.Problems;
import health.countersign.platform.http.PurposeOfUseParser;
import io.vertx.core.Future;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/** The endpoints of Da Vinci Prior Authorization Support (PAS). */
public final class PasApi {
    /** PAS expects a response within 15 seconds, including the network's delay. */
    private static final Duration DEFAULT_WAIT = Duration.ofSeconds(12);

    private final SharedApiDependencies member;
    private final FhirCallerAndParameterParser requests;
    private final RequestEvidenceService evidence;
    private final PasSubmitService submissions;

    public PasApi(SharedApiDependencies member, FhirCallerAndParameterParser requests, FhirWriter writer) {
        this.member = member;
        this.requests = requests;
        this.evidence = new RequestEvidenceService(member.self(), member.store(), member.files());
        this.submissions = new PasSubmitService(member, writer, evidence);
    }

    public void mount(Router router) {
        for (String dollar : List.of("$", "%24")) {
            router.post("/fhir/Claim/" + dollar + "submit").handler(this::submit);
            router.post("/fhir/Claim/" + dollar + "inquire").handler(this::inquire);
            router.get("/fhir/Claim/:id/" + dollar + "pas-request").handler(this::readRequest);
            router.get("/fhir/ClaimResponse/:id/" + dollar + "pas-response").handler(this::readResponse);
        }
    }

    private void submit(RoutingContext context) {
        long now = member.clock().millis();
        long wait = PreferHeaderParser.statedWait(context, (int) FhirSettings.MAX_WAIT.toSeconds())
                .orElse(DEFAULT_WAIT)
                .toMillis();
        Sender sender = requests.senderWithDeadline(context, now + Math.max(wait, DEFAULT_WAIT.toMillis()));
        requireScope(sender.caller(), SmartScopeOperation.CREATE, "Claim");
        requireReadScopes(sender.caller());
        send(
                context,
                member.pipeline()
                        .submitter()
                        .gate()
                        .admit()
                        .compose(v -> parse(context))
                        .compose(bundle -> submissions.submit(sender, bundle, now + wait))
                        .compose(submitted -> audit(context, "Claim/$submit", submitted.response())
                                .map(body ->
                                        FhirResponseBuilder.of(200, body).with("location", submitted.location()))));
    }

    private void inquire(RoutingContext context) {
        requireReadScopes(requests.caller(context));
        Optional<CardId> card = RequestParameterParser.parameter(context, "card", "a card id", CardId::new);
        sendJson(
                context,
                parse(context)
                        .compose(bundle -> read(context, "Claim/$inquire", reader -> reader.inquire(bundle, card))));
    }

    private void readRequest(RoutingContext context) {
        String id = context.pathParam("id");
        // The evidence is sent as it is, without restoring attachments that it appears to refer to.
        read(context, "Claim/" + id + "/$pas-request", reader -> reader.findEvidence(id))
                .compose(evidence::read)
                .compose(bytes -> FhirResponseBuilder.send(context, FhirResponseBuilder.of(200, bytes)))
                .onFailure(context::fail);
    }

    private void readResponse(RoutingContext context) {
        String id = context.pathParam("id");
        sendJson(context, read(context, "ClaimResponse/" + id + "/$pas-response", reader -> reader.renderDecision(id)));
    }

    private Future<PasBundle> parse(RoutingContext context) {
        Supplier<byte[]> body = FhirCallerAndParameterParser.body(context);
        return member.store().compute(() -> PasBundle.parse(body.get()));
    }

    private <T> Future<T> read(
            RoutingContext context, String operation, Function<PasReader, PasReader.Result<T>> query) {
        Caller caller = requests.caller(context);
        String baseUrl = requests.baseUrl(context);
        return member.store()
                .read(session -> query.apply(new PasReader(member.self(), session, caller, baseUrl)))
                .compose(result -> audit(context, operation, result));
    }

    private <T> Future<T> audit(RoutingContext context, String operation, PasReader.Result<T> result) {
        return member.auditor()
                .record(
                        requests.caller(context),
                        result.cards(),
                        FhirReadAndSearchApi.AUDIT_PREFIX + operation,
                        PurposeOfUseParser.of(context.request()))
                .map(result.value());
    }

    private static void requireReadScopes(Caller caller) {
        requireScope(caller, SmartScopeOperation.READ, "Claim");
        requireScope(caller, SmartScopeOperation.READ, "ClaimResponse");
    }

    private static void requireScope(Caller caller, SmartScopeOperation operation, String type) {
        if (caller.access(operation, type) != FhirPermissionExtent.ALL) {
            throw Problems.forbidden("This operation requires a token with a scope to %s all %s resources."
                    .formatted(operation.name().toLowerCase(Locale.ROOT), type));
        }
    }

    private void sendJson(RoutingContext context, Future<byte[]> body) {
        send(context, body.map(bytes -> FhirResponseBuilder.of(200, bytes)));
    }

    private void send(RoutingContext context, Future<ApiResponse> response) {
        response.compose(ready -> requests.send(context, ready))
                .recover(failure -> FhirResponseBuilder.sendFailure(context, failure))
                .onFailure(context::fail);
    }
}
