package health.countersign.restapi;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.member.access.ApiScopes;
import health.countersign.member.api.CardReadPolicy;
import health.countersign.member.api.RequestParameterParser;
import health.countersign.member.audit.AccessAuditor;
import health.countersign.member.identity.LocalMember;
import health.countersign.member.report.FailedChangeFinder;
import health.countersign.member.report.ProposalStatusRenderer;
import health.countersign.member.runtime.StoreExecutor;
import health.countersign.platform.auth.Caller;
import health.countersign.platform.http.BearerAuthHandler;
import health.countersign.platform.http.PurposeOfUseParser;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.util.Optional;

/** The endpoint that lists the organization's own rejected and expired changes across patients. */
record FailedChangesApi(LocalMember self, StoreExecutor store, ProposalStatusRenderer reports, AccessAuditor auditor) {
    void mount(Router router) {
        router.get("/v1/failed-changes").handler(this::list);
    }

    private void list(RoutingContext context) {
        Caller caller = BearerAuthHandler.ownCaller(context, ApiScopes.READ, self.id());
        long before = RequestParameterParser.matching(
                        context, "after", "the 'next' value from a previous page", "\\d{1,18}")
                .map(Long::valueOf)
                .orElse(Long.MAX_VALUE);
        int limit = RequestParameterParser.limit(context);
        Optional<String> purpose = PurposeOfUseParser.of(context.request());
        store.read(session -> new FailedChangeFinder(self, reports, new CardReadPolicy(caller).entries(session))
                        .page(before, limit))
                .compose(page -> auditor.record(caller, page.cards(), "failed changes", purpose)
                        .compose(v -> JsonResponseBuilder.ok(render(page)).send(context)))
                .onFailure(context::fail);
    }

    private static ObjectNode render(FailedChangeFinder.Page page) {
        ObjectNode body = JsonNodeFactory.instance.objectNode();
        ArrayNode changes = body.putArray("changes");
        page.reports().forEach(report -> changes.add(report.body()));
        page.next().ifPresent(next -> body.put("next", next.toString()));
        return body;
    }
}
