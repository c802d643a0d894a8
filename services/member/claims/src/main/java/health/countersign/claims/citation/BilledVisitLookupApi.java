package health.countersign.claims.citation;

import health.countersign.domain.CanonicalJson;
import health.countersign.domain.CardId;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Section;
import health.countersign.member.access.ApiScopes;
import health.countersign.member.api.RequestParameterParser;
import health.countersign.member.audit.AccessAuditor;
import health.countersign.member.card.PeerDisclosurePolicy;
import health.countersign.member.citation.BillableVisitFinder;
import health.countersign.member.citation.BillableVisitQuery;
import health.countersign.member.citation.ClaimCitationCollector;
import health.countersign.member.identity.LocalMember;
import health.countersign.member.runtime.StoreExecutor;
import health.countersign.platform.auth.Caller;
import health.countersign.platform.http.ApiResponse;
import health.countersign.platform.http.BearerAuthHandler;
import health.countersign.platform.http.Cancellation;
import health.countersign.platform.http.ConcurrencyLimiter;
import health.countersign.platform.http.Problems;
import health.countersign.platform.http.PurposeOfUseParser;
import health.countersign.store.engine.SqlSession;
import io.vertx.core.buffer.Buffer;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.util.Optional;

/**
 * Handles {@code GET /v1/cards/{card}/visits}, which finds the visit that a bill refers to. The search needs read
 * access to medical data. If this organization lacks that access, it forwards its users' requests to an organization
 * that has access. Every request is recorded in the access audit log, regardless of its result.
 */
public record BilledVisitLookupApi(
        LocalMember self,
        StoreExecutor store,
        ClaimCitationCollector citations,
        AccessAuditor auditor,
        ConcurrencyLimiter limiter) {
    public void mount(Router router) {
        router.get("/v1/cards/:card/visits").handler(this::find);
    }

    private void find(RoutingContext context) {
        boolean isOwn = BearerAuthHandler.caller(context).organization().equals(self.id());
        Caller caller = BearerAuthHandler.caller(context, isOwn ? ApiScopes.WRITE : ApiScopes.CITE);
        CardId card = RequestParameterParser.card(context);
        BillableVisitQuery query = BillableVisitQuery.of(context.queryParams());
        Optional<String> purpose = PurposeOfUseParser.of(context.request());
        OrganizationId requester = caller.organization();
        String what = "citation search %s/%s".formatted(query.from(), query.to());
        Cancellation cancellation = Cancellation.of(context);
        store.read(cancellation, session -> canSearchLocally(session, card, caller))
                .compose(local -> auditor.record(caller, card, what, purpose).map(local))
                .compose(local -> local
                        ? limiter.run(
                                cancellation,
                                () -> store.read(
                                        cancellation,
                                        session -> new BillableVisitFinder(self, session, caller.requestTime())
                                                .find(card, requester, query)))
                        : citations.visits(card, query, purpose, cancellation, caller.requestTime()))
                .compose(visits -> ApiResponse.json(200, Buffer.buffer(CanonicalJson.bytes(visits.tree())))
                        .send(context))
                .onFailure(context::fail);
    }

    /**
     * Returns whether this service can search a card's visits in its own database. If it cannot, the search must be
     * forwarded to another organization. Throws if the requester is not authorized to use this service for the search.
     */
    private boolean canSearchLocally(SqlSession session, CardId card, Caller caller) {
        OrganizationId requester = caller.organization();
        new PeerDisclosurePolicy(self, session, caller.requestTime()).requireShared(card, requester);
        if (!self.document().reads(requester, Section.MEDICAL)
                && !self.document().writes(requester, Section.BILLING)) {
            throw Problems.forbidden("To search for visits, an organization must be allowed to write claims or to read"
                    + " the medical section.");
        }
        if (!self.reads(Section.MEDICAL) && !requester.equals(self.id())) {
            throw Problems.forbidden(
                    "This organization cannot search for visits, because it does not have read access to"
                            + " the medical section. Send the request to an organization that does.");
        }
        return self.reads(Section.MEDICAL);
    }
}
