package health.countersign.restapi;

import health.countersign.member.api.ApiScopes;
import health.countersign.member.audit.AccessAuditor;
import health.countersign.member.identity.LocalMember;
import health.countersign.member.runtime.StoreExecutor;
import health.countersign.member.view.SubmittedChangeFinder;
import health.countersign.platform.auth.Caller;
import health.countersign.platform.http.BearerAuthHandler;
import health.countersign.platform.http.CorsHandler;
import health.countersign.platform.http.Problems;
import health.countersign.platform.http.PurposeOfUseParser;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.util.Optional;

/**
 * Handles {@code GET /v1/trace/{anything}}, which finds submitted changes by any identifier and reports their status.
 * The response contains patient data, so it is audited as a read.
 */
record TraceApi(LocalMember self, StoreExecutor store, SubmittedChangeFinder tracer, AccessAuditor auditor) {
    private static final String PATH = "/v1/trace/:anything";
    private static final int MAX_LENGTH = 500;

    /**
     * Mounts the CORS handler. Dashboards call from other origins, and a browser's preflight request carries no token.
     */
    static void mountOpen(Router router) {
        router.route(PATH).handler(new CorsHandler());
    }

    void mount(Router router) {
        router.get(PATH).handler(this::find);
    }

    private void find(RoutingContext context) {
        Caller caller = BearerAuthHandler.ownCaller(context, ApiScopes.READ, self.id());
        Optional<String> purpose = PurposeOfUseParser.of(context.request());
        String text = context.pathParam("anything").strip();
        if (text.isEmpty() || text.length() > MAX_LENGTH || text.chars().anyMatch(Character::isISOControl)) {
            throw Problems.malformed("The search value must be an id or a business identifier, on one line of at most "
                    + MAX_LENGTH + " characters.");
        }
        store.read(session -> tracer.of(session, text))
                .compose(traceResult -> auditor.record(
                                caller, traceResult.cards(), auditDescription(text, traceResult), purpose)
                        .map(traceResult))
                .compose(traceResult -> ReadApi.json(traceResult.body()).send(context))
                .onFailure(context::fail);
    }

    /**
     * Returns the audit log description of a lookup. Normally the results show what was searched for. If there are
     * none, the description includes the search string instead.
     */
    private static String auditDescription(String text, SubmittedChangeFinder.TraceResult traceResult) {
        return traceResult.cards().isEmpty() ? "trace " + text : "trace";
    }
}
