package health.countersign.clinical.cds;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.clinical.warning.WarningService;
import health.countersign.fhirapi.plan.BundleRequest;
import health.countersign.member.api.ReadModelReadyGate;
import health.countersign.member.api.SharedApiDependencies;
import health.countersign.platform.auth.Caller;
import health.countersign.platform.auth.CdsClientAuthenticator;
import health.countersign.platform.auth.FhirPermissionExtent;
import health.countersign.platform.auth.SmartScopeOperation;
import health.countersign.platform.http.AnyOriginCorsHandler;
import health.countersign.platform.http.ApiResponse;
import health.countersign.platform.http.BearerAuthHandler;
import health.countersign.platform.http.Cancellation;
import health.countersign.platform.http.GzipCodec;
import health.countersign.platform.http.Problems;
import health.countersign.rules.resource.FhirJsonCodec;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.buffer.Buffer;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The endpoints of the CDS Hooks 2.0 service under {@code /cds-services}. They accept only the JWTs of configured CDS
 * clients, and no access tokens. Each call is audited in the name of the client and its user.
 */
public record CdsHooksApi(SharedApiDependencies member, WarningService warnings, CdsClientAuthenticator clients) {
    private static final String PATH = "/cds-services";
    private static final Optional<String> PURPOSE = Optional.of("TREAT");

    /**
     * Mounts the endpoints.
     *
     * @param readiness holds back calls while the read model is loading
     */
    public void mount(Router router, Handler<RoutingContext> readiness) {
        router.route(PATH + "/*").handler(new AnyOriginCorsHandler());
        router.get(PATH)
                .handler(context -> authenticate(context, PATH))
                .handler(context -> send(context, Hook.discovery()));
        router.post(PATH + "/:id")
                .handler(context -> authenticate(context, PATH + "/" + context.pathParam("id")))
                .handler(readiness)
                .handler(this::call);
    }

    private void authenticate(RoutingContext context, String path) {
        BearerAuthHandler.admit(context, jwt -> clients.authenticate(jwt, path));
    }

    private void call(RoutingContext context) {
        Hook hook = Hook.find(context.pathParam("id")).orElseThrow(Problems::notFound);
        Caller client = BearerAuthHandler.caller(context);
        if (client.access(SmartScopeOperation.SEARCH, "Patient") != FhirPermissionExtent.ALL) {
            throw Problems.forbidden("The CDS client needs a scope to search all Patients."
                    + " Ask the operator to add user/Patient.rs to its settings.");
        }
        Supplier<byte[]> body = GzipCodec.body(context);
        member.store()
                .compute(() -> HookRequestParser.parse(hook, BundleRequest.parseJson(body.get())))
                .compose(request -> respond(context, client, request))
                .onFailure(context::fail);
    }

    private Future<Void> respond(RoutingContext context, Caller client, HookRequest request) {
        Caller user = new Caller(
                client.organization(), client.scopes(), client.subject() + ":" + request.user(), client.requestTime());
        HookService service = new HookService(member.self(), warnings, clients.settings());
        boolean isBehind = ReadModelReadyGate.isBehind(context);
        return member.store()
                .read(Cancellation.of(context), session -> service.call(session, user, request, isBehind))
                .compose(outcome -> member.auditor()
                        .record(
                                user,
                                outcome.read(),
                                "cds-hooks " + request.hook().id(),
                                PURPOSE)
                        .compose(v -> send(context, outcome.body())));
    }

    private static Future<Void> send(RoutingContext context, JsonNode body) {
        return ApiResponse.json(200, Buffer.buffer(FhirJsonCodec.bytes(body))).send(context);
    }
}
