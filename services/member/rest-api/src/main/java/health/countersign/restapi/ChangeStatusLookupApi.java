package health.countersign.restapi;

import health.countersign.member.access.ApiScopes;
import health.countersign.member.api.CardReadPolicy;
import health.countersign.member.audit.AccessAuditor;
import health.countersign.member.identity.LocalMember;
import health.countersign.member.report.SubmittedChangeFinder;
import health.countersign.member.runtime.StoreExecutor;
import health.countersign.platform.auth.Caller;
import health.countersign.platform.http.AnyOriginCorsHandler;
import health.countersign.platform.http.BearerAuthHandler;
import health.countersign.platform.http.Cancellation;
import health.countersign.platform.http.Problems;
import health.countersign.platform.http.PurposeOfUseParser;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.util.Optional;

/**
 * Handles {@code GET /v1/trace/{anything}}, which finds submitted changes by any identifier and reports their status.
 * The response contains patient data, so it is audited as a read.
 */
record ChangeStatusLookupApi(
        LocalMember self, StoreExecutor store, SubmittedChangeFinder tracer, AccessAuditor auditor) {
    private static final String PATH = "/v1/trace/:anything";
    private static final int MAX_LENGTH = 500;

    /**
     * Mounts the CORS handler, so that dashboards on other origins can call this endpoint. The handler requires no
     * authentication, because a browser's preflight request carries no token.
     */
    static void mountOpen(Router router) {
        router.route(PATH).handler(new AnyOriginCorsHandler());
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
        store.read(Cancellation.of(context), session -> tracer.of(new CardReadPolicy(caller).entries(session), text))
                .compose(traceResult -> auditor.record(
                                caller, traceResult.cards(), auditDescription(text, traceResult), purpose)
                        .map(traceResult))
                .compose(traceResult ->
                        JsonResponseBuilder.ok(traceResult.body()).send(context))
                .onFailure(context::fail);
    }

    /**
     * Returns the text that describes a lookup in the audit log. If the lookup found no card, the text includes the
     * search string, to show what the caller looked for. Otherwise the search string is omitted, because the audit
     * entries already name the cards that were found.
     */
    private static String auditDescription(String text, SubmittedChangeFinder.TraceResult traceResult) {
        return traceResult.cards().isEmpty() ? "trace " + text : "trace";
    }
}
