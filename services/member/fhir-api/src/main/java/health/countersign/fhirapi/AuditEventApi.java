package health.countersign.fhirapi;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.domain.CardId;
import health.countersign.fhirapi.audit.AuditEventAccessPolicy;
import health.countersign.fhirapi.audit.AuditEventRenderer;
import health.countersign.fhirapi.audit.AuditEventSearch;
import health.countersign.fhirapi.response.FhirResponseBuilder;
import health.countersign.fhirapi.response.ResultBundleBuilder;
import health.countersign.member.audit.AccessAuditor;
import health.countersign.member.runtime.StoreExecutor;
import health.countersign.platform.auth.Caller;
import health.countersign.platform.auth.SmartScopeOperation;
import health.countersign.platform.http.BearerAuthHandler;
import health.countersign.platform.http.Problems;
import health.countersign.platform.http.PurposeOfUseParser;
import health.countersign.store.audit.AuditLogTable;
import health.countersign.store.audit.AuditLogTable.LoggedAccess;
import health.countersign.store.engine.SqlSession;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** The FHIR endpoints that read and search the audit log. These requests are audited like all other reads. */
record AuditEventApi(StoreExecutor store, FhirCallerAndParameterParser requests, AccessAuditor auditor) {
    private static final String TYPE = AuditEventRenderer.TYPE;

    /** A response body, with the audit log entries that it discloses. */
    private record Result(ObjectNode body, List<LoggedAccess> entries, String auditText) {
        List<CardId> cards() {
            return entries.stream()
                    .map(entry -> entry.event().card())
                    .distinct()
                    .toList();
        }
    }

    void mount(Router router) {
        router.get("/fhir/AuditEvent").handler(this::search);
        router.post("/fhir/AuditEvent/_search").handler(this::search);
        router.get("/fhir/AuditEvent/:id").handler(this::read);
    }

    private AuditEventAccessPolicy policy(RoutingContext context, SmartScopeOperation permission) {
        Caller caller = BearerAuthHandler.ownCaller(BearerAuthHandler.caller(context), requests.self());
        FhirCallerAndParameterParser.requireJsonAccepted(context.request());
        return AuditEventAccessPolicy.of(caller, permission);
    }

    private void read(RoutingContext context) {
        AuditEventAccessPolicy policy = policy(context, SmartScopeOperation.READ);
        String id = context.pathParam("id");
        if (!id.matches("[1-9]\\d{0,17}")) {
            throw Problems.notFound();
        }
        respond(context, policy.caller(), session -> {
            LoggedAccess entry = new AuditLogTable(session)
                    .find(Long.parseLong(id))
                    .filter(found -> policy.cards(session)
                            .map(own -> own.contains(found.event().card()))
                            .orElse(true))
                    .orElseThrow(Problems::notFound);
            return new Result(new AuditEventRenderer(session, policy).render(entry), List.of(entry), TYPE + "/" + id);
        });
    }

    private void search(RoutingContext context) {
        AuditEventAccessPolicy policy = policy(context, SmartScopeOperation.SEARCH);
        AuditEventSearch search = new AuditEventSearch(
                FhirCallerAndParameterParser.parameters(context), FhirCallerAndParameterParser.isLenient(context));
        String baseUrl = requests.baseUrl(context);
        String self = search.text().isEmpty() ? TYPE : TYPE + "?" + search.text();
        respond(context, policy.caller(), session -> {
            AuditEventSearch.Page page = search.run(session, policy.cards(session));
            AuditEventRenderer renderer = new AuditEventRenderer(session, policy);
            ResultBundleBuilder bundle = new ResultBundleBuilder(baseUrl, "searchset");
            bundle.link("self", self);
            page.next().ifPresent(next -> bundle.link("next", TYPE + "?" + next));
            page.entries().forEach(entry -> bundle.add(match(baseUrl, renderer.render(entry))));
            return new Result(bundle.build(), page.entries(), "search " + self);
        });
    }

    private static ObjectNode match(String baseUrl, ObjectNode event) {
        ObjectNode entry = JsonNodeFactory.instance
                .objectNode()
                .put("fullUrl", baseUrl + "/" + TYPE + "/" + event.path("id").asText());
        entry.set("resource", event);
        entry.putObject("search").put("mode", "match");
        return entry;
    }

    private void respond(RoutingContext context, Caller caller, Function<SqlSession, Result> query) {
        Optional<String> purpose = PurposeOfUseParser.of(context.request());
        store.read(query)
                .compose(result -> auditor.record(
                                caller, result.cards(), FhirReadAndSearchApi.AUDIT_PREFIX + result.auditText(), purpose)
                        .map(result))
                .compose(result -> store.compute(() -> FhirResponseBuilder.of(200, result.body())))
                .compose(response -> FhirResponseBuilder.send(context, response))
                .onFailure(context::fail);
    }
}
