package health.countersign.restapi;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.domain.CardId;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Parties;
import health.countersign.member.access.ApiScopes;
import health.countersign.member.api.RequestParameterParser;
import health.countersign.member.audit.AccessAuditor;
import health.countersign.member.identity.LocalMember;
import health.countersign.member.party.CarePartyPlanner;
import health.countersign.member.runtime.StoreExecutor;
import health.countersign.platform.auth.Caller;
import health.countersign.platform.http.BearerAuthHandler;
import health.countersign.platform.http.Cancellation;
import health.countersign.platform.http.ProblemException;
import health.countersign.platform.http.PurposeOfUseParser;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.ledger.CardTable;
import io.vertx.core.Future;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Handles {@code GET /v1/unrelated-parties}, which lists the plans and billing offices that share this organization's
 * cards without having anything to do with the patient. Cards from before a sharing term have such parties.
 */
record UnrelatedPartiesApi(LocalMember self, StoreExecutor store, AccessAuditor auditor) {
    private static final int CARDS_PER_PAGE = 200;

    private record Listing(ObjectNode body, List<CardId> cards) {}

    void mount(Router router) {
        router.get("/v1/unrelated-parties").handler(this::list);
    }

    private void list(RoutingContext context) {
        Caller caller = BearerAuthHandler.ownCaller(context, ApiScopes.READ, self.id());
        Optional<CardId> after = RequestParameterParser.after(context);
        Optional<String> purpose = PurposeOfUseParser.of(context.request());
        if (self.epoch().sharing().isEmpty()) {
            throw new ProblemException(
                    409,
                    "sharing-term-missing",
                    "Consortium has no sharing term",
                    "A removed plan could not join a card again. Run 'consortium amend --sharing treatment' first.");
        }
        store.read(Cancellation.of(context), session -> page(session, after, caller.requestTime()))
                .compose(listing -> listing.cards().isEmpty()
                        ? Future.succeededFuture(listing)
                        : auditor.record(caller, listing.cards(), "unrelated parties", purpose)
                                .map(listing))
                .compose(listing -> JsonResponseBuilder.ok(listing.body()).send(context))
                .onFailure(context::fail);
    }

    private Listing page(SqlSession session, Optional<CardId> after, Instant now) {
        CardTable cards = new CardTable(session);
        List<CardId> page = cards.page(after, CARDS_PER_PAGE);
        ObjectNode body = JsonNodeFactory.instance.objectNode();
        ArrayNode items = body.putArray("cards");
        List<CardId> listed = new ArrayList<>();
        for (CardId card : page) {
            Parties parties = cards.parties(card).orElseThrow();
            boolean isOwn = !card.isDirectory()
                    && self.isAmong(parties)
                    && cards.opener(card).equals(Optional.of(self.id()));
            List<OrganizationId> unrelated =
                    isOwn ? new CarePartyPlanner(self, self.epoch(), session, card, now).unrelated(parties) : List.of();
            if (!unrelated.isEmpty()) {
                listed.add(card);
                ObjectNode item = items.addObject().put("card", card.value());
                self.epoch().members(parties).stream()
                        .map(OrganizationId::value)
                        .forEach(item.putArray("parties")::add);
                unrelated.stream().map(OrganizationId::value).forEach(item.putArray("unrelated")::add);
            }
        }
        if (page.size() == CARDS_PER_PAGE) {
            body.put("next", page.getLast().value());
        }
        return new Listing(body, listed);
    }
}
