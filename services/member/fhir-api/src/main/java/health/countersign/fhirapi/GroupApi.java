package health.countersign.fhirapi;

import health.countersign.fhirapi.group.GroupParser;
import health.countersign.fhirapi.group.GroupRepository;
import health.countersign.fhirapi.group.GroupRepository.RenderedGroup;
import health.countersign.fhirapi.plan.ConditionalWriteQuery;
import health.countersign.fhirapi.response.FhirResponseBuilder;
import health.countersign.member.audit.AccessAuditor;
import health.countersign.member.runtime.StoreExecutor;
import health.countersign.platform.auth.Caller;
import health.countersign.platform.auth.SmartScopeOperation;
import health.countersign.platform.http.ApiResponse;
import health.countersign.platform.http.Problems;
import health.countersign.platform.http.PurposeOfUseParser;
import health.countersign.store.engine.SqlSession;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.ext.web.Route;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Supplier;

/** The endpoints for Groups. While bulk export is off, Group is an unsupported type like any other. */
record GroupApi(StoreExecutor store, FhirCallerAndParameterParser requests, AccessAuditor auditor) {
    void mount(Router router) {
        handle(router.get("/fhir/Group"), this::search);
        handle(router.post("/fhir/Group"), context -> write(context, Optional.empty()));
        handle(router.get("/fhir/Group/:id"), this::read);
        handle(router.put("/fhir/Group/:id"), context -> write(context, Optional.of(context.pathParam("id"))));
        handle(router.delete("/fhir/Group/:id"), this::delete);
    }

    private void handle(Route route, Function<RoutingContext, Future<ApiResponse>> handler) {
        route.handler(context -> {
            if (requests.settings().bulkExport()) {
                handler.apply(context)
                        .compose(response -> FhirResponseBuilder.send(context, response))
                        .onFailure(context::fail);
            } else {
                context.next();
            }
        });
    }

    /** Lists Groups. The result has no members, so it is not audited. */
    private Future<ApiResponse> search(RoutingContext context) {
        Function<SqlSession, GroupRepository> groups = groups(context);
        List<Map.Entry<String, String>> parameters = FhirCallerAndParameterParser.parameters(context);
        return store.read(
                session -> FhirResponseBuilder.of(200, groups.apply(session).search(parameters)));
    }

    private Future<ApiResponse> read(RoutingContext context) {
        String id = context.pathParam("id");
        Optional<String> purpose = PurposeOfUseParser.of(context.request());
        return store.read(groups(context).andThen(groups -> groups.read(id)))
                .compose(group -> audit(context, group, "members", purpose).compose(v -> respond(200, group)));
    }

    private Future<ApiResponse> write(RoutingContext context, Optional<String> named) {
        GroupRepository.require(
                requests.caller(context), named.isPresent() ? SmartScopeOperation.UPDATE : SmartScopeOperation.CREATE);
        Function<SqlSession, GroupRepository> groups = groups(context);
        Supplier<byte[]> body = FhirCallerAndParameterParser.body(context);
        Optional<String> purpose = PurposeOfUseParser.of(context.request());
        Optional<String> ifMatch = Optional.ofNullable(context.request().getHeader("if-match"));
        if (ConditionalWriteQuery.search(context.request()).isPresent()) {
            throw Problems.malformed("Conditional writes are not supported for Groups. Use PUT Group/[id].");
        }
        String id = named.orElseGet(() -> UUID.randomUUID().toString());
        String location = requests.baseUrl(context) + "/Group/" + id;
        return store.compute(() -> GroupParser.parse(body.get(), named))
                .compose(parsed -> store.write(session -> groups.apply(session).put(id, parsed, ifMatch)))
                .compose(group -> audit(context, group, "update", purpose)
                        .compose(v -> respond(group.version() == 1 ? 201 : 200, group)))
                .map(response -> response.with("location", location));
    }

    private Future<ApiResponse> delete(RoutingContext context) {
        Function<SqlSession, GroupRepository> groups = groups(context);
        String id = context.pathParam("id");
        return store.update(session -> groups.apply(session).delete(id))
                .map(new ApiResponse(204, Map.of(), Buffer.buffer()));
    }

    private Function<SqlSession, GroupRepository> groups(RoutingContext context) {
        Caller caller = requests.caller(context);
        String baseUrl = requests.baseUrl(context);
        return session -> new GroupRepository(session, caller, baseUrl);
    }

    private Future<Void> audit(RoutingContext context, RenderedGroup group, String action, Optional<String> purpose) {
        String what = FhirReadAndSearchApi.AUDIT_PREFIX + action + " of Group/" + group.id();
        return auditor.record(requests.caller(context), group.cards(), what, purpose);
    }

    private Future<ApiResponse> respond(int status, RenderedGroup group) {
        return store.compute(() -> FhirResponseBuilder.of(status, group.json()).with("etag", group.etag()));
    }
}
