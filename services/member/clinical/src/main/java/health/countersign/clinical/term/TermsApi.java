package health.countersign.clinical.term;

import health.countersign.chart.reading.CodedTerm;
import health.countersign.domain.Section;
import health.countersign.domain.StrictObjectReader;
import health.countersign.member.identity.LocalMember;
import health.countersign.member.runtime.StoreExecutor;
import health.countersign.platform.auth.Caller;
import health.countersign.platform.auth.FhirPermissionExtent;
import health.countersign.platform.auth.SmartScopeOperation;
import health.countersign.platform.http.ApiResponse;
import health.countersign.platform.http.BearerAuthHandler;
import health.countersign.platform.http.Cancellation;
import health.countersign.platform.http.JsonBodyParser;
import health.countersign.platform.http.ProblemException;
import health.countersign.platform.http.Problems;
import health.countersign.store.entry.ResourceRepository;
import io.vertx.core.Future;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.time.InstantSource;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Handles {@code POST /v1/terms/search}, which suggests coded terms for a form field. The typed text is in the body,
 * because proxies log addresses. The route is not audited, because a response concerns no single patient (ADR 91).
 */
public final class TermsApi {
    private final LocalMember self;
    private final StoreExecutor store;
    private final Map<TermKind, TermIndexCache> caches = new EnumMap<>(TermKind.class);

    public TermsApi(LocalMember self, StoreExecutor store, InstantSource clock) {
        this.self = self;
        this.store = store;
        for (TermKind kind : TermKind.values()) {
            caches.put(kind, new TermIndexCache(kind, store, clock));
        }
    }

    public void mount(Router router) {
        router.post("/v1/terms/search").handler(this::search);
    }

    private void search(RoutingContext context) {
        Caller caller = BearerAuthHandler.ownCaller(BearerAuthHandler.caller(context), self.id());
        if (!self.reads(Section.MEDICAL) || !self.writes(Section.MEDICAL)) {
            throw Problems.forbidden("Only an organization that reads and writes the medical section has terms.");
        }
        if (Stream.of(TermKind.values()).noneMatch(kind -> isAllowed(caller, kind))) {
            throw missingScopes();
        }
        JsonBodyParser.tree(context)
                .map(tree -> StrictObjectReader.read(
                        tree, fields -> new TermQuery(TermKind.parse(fields.string("kind")), fields.string("text"))))
                .compose(query -> suggest(query, caller, Cancellation.of(context)))
                .compose(
                        terms -> ApiResponse.json(200, toJson(terms).toBuffer()).send(context))
                .onFailure(context::fail);
    }

    private Future<List<TermIndex.Suggestion>> suggest(TermQuery query, Caller caller, Cancellation cancellation) {
        if (!isAllowed(caller, query.kind())) {
            throw missingScopes();
        }
        return caches.get(query.kind())
                .get(caller)
                .compose(index -> store.read(
                        cancellation, session -> index.suggest(query, new ResourceRepository(session), caller)));
    }

    private static boolean isAllowed(Caller caller, TermKind kind) {
        return kind.entryTypes().stream()
                        .anyMatch(type -> caller.access(SmartScopeOperation.CREATE, type) == FhirPermissionExtent.ALL)
                && kind.readTypes().stream()
                        .allMatch(type -> caller.access(SmartScopeOperation.SEARCH, type) == FhirPermissionExtent.ALL);
    }

    private static ProblemException missingScopes() {
        return Problems.forbidden("Suggestions require the scopes cards:read and cards:write, or scopes to search and"
                + " create all patients' entries of the requested kind.");
    }

    private static JsonObject toJson(List<TermIndex.Suggestion> suggestions) {
        JsonArray terms = new JsonArray();
        for (TermIndex.Suggestion suggestion : suggestions) {
            CodedTerm term = suggestion.term();
            JsonObject json = JsonObject.of("system", term.system(), "code", term.code(), "display", term.display());
            suggestion.unit().ifPresent(unit -> json.put("unit", unit));
            terms.add(json);
        }
        return JsonObject.of("terms", terms);
    }
}
