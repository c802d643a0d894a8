package health.countersign.restapi;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.domain.CardId;
import health.countersign.member.access.ApiScopes;
import health.countersign.member.api.RequestParameterParser;
import health.countersign.member.audit.AccessAuditor;
import health.countersign.member.identity.LocalMember;
import health.countersign.member.runtime.StoreExecutor;
import health.countersign.platform.auth.Caller;
import health.countersign.platform.http.BearerAuthHandler;
import health.countersign.platform.http.Problems;
import health.countersign.store.entry.MissingDataRepository;
import io.vertx.core.Future;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.util.List;
import java.util.Optional;

/** The endpoints that list the cards whose committed data is missing here, and that acknowledge a loss. */
record MissingDataApi(LocalMember self, StoreExecutor store, AccessAuditor auditor) {
    private static final String CARD_ID = "[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}";

    void mount(Router router) {
        router.get("/v1/missing-data").handler(this::list);
        router.post("/v1/missing-data/:card/acknowledgment").handler(this::acknowledge);
    }

    private void list(RoutingContext context) {
        Caller caller = BearerAuthHandler.ownCaller(context, ApiScopes.READ, self.id());
        Optional<CardId> after = RequestParameterParser.matching(
                        context, "after", "the 'next' value from a previous page", CARD_ID)
                .map(CardId::new);
        int limit = RequestParameterParser.limit(context);
        store.read(session -> new MissingDataRepository(session, caller.requestTime()).cards(after, limit))
                .compose(cards -> JsonResponseBuilder.ok(render(cards, limit)).send(context))
                .onFailure(context::fail);
    }

    private void acknowledge(RoutingContext context) {
        Caller caller = BearerAuthHandler.ownCaller(context, ApiScopes.WRITE, self.id());
        CardId card = RequestParameterParser.pathParameter(context, "card", CardId::new);
        store.write(session -> new MissingDataRepository(session, caller.requestTime()).acknowledge(card))
                .compose(found -> found
                        ? auditor.record(caller, List.of(card), "acknowledgment of missing data", Optional.empty())
                        : Future.failedFuture(Problems.notFound()))
                .compose(v -> context.response().setStatusCode(204).end())
                .onFailure(context::fail);
    }

    private static ObjectNode render(List<MissingDataRepository.AffectedCard> cards, int limit) {
        ObjectNode body = JsonNodeFactory.instance.objectNode();
        ArrayNode items = body.putArray("cards");
        cards.forEach(each -> items.addObject().put("card", each.card().value()).set("missing", render(each.counts())));
        return cards.size() < limit
                ? body
                : body.put("next", cards.get(limit - 1).card().value());
    }

    static ObjectNode render(MissingDataRepository.Counts counts) {
        return JsonNodeFactory.instance
                .objectNode()
                .put("changes", counts.changes())
                .put("files", counts.files())
                .put("lostFiles", counts.lostFiles())
                .put("overdue", counts.overdue())
                .put("acknowledged", counts.acknowledged());
    }
}
