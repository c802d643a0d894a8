package health.countersign.restapi;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.domain.CardId;
import health.countersign.domain.Section;
import health.countersign.domain.StrictObjectReader;
import health.countersign.member.api.RequestParameters;
import health.countersign.member.api.Scopes;
import health.countersign.member.audit.AccessAuditor;
import health.countersign.member.identity.LocalMember;
import health.countersign.member.link.IdentityDecisions;
import health.countersign.member.link.ReviewQueue;
import health.countersign.member.link.ReviewQueue.Page;
import health.countersign.member.link.ReviewQueue.Position;
import health.countersign.member.link.ReviewReport;
import health.countersign.member.runtime.StoreExecutor;
import health.countersign.member.submit.Submission;
import health.countersign.member.submit.Submitter;
import health.countersign.platform.SequentialFutures;
import health.countersign.platform.auth.Caller;
import health.countersign.platform.http.ApiResponse;
import health.countersign.platform.http.BearerAuthHandler;
import health.countersign.platform.http.JsonBody;
import health.countersign.platform.http.Problems;
import health.countersign.platform.http.PurposeOfUse;
import health.countersign.store.engine.Session;
import health.countersign.store.entry.PersonDecision;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The endpoints with which staff list pairs of cards that may belong to the same patient, and record whether they do.
 */
record PossibleDuplicatesApi(LocalMember self, StoreExecutor store, Submitter submitter, AccessAuditor auditor) {
    private record Listing(ObjectNode body, List<CardId> cards) {}

    private record DecisionRequest(List<CardId> cards, PersonDecision decision) {}

    void mount(Router router) {
        router.get("/v1/possible-duplicates").handler(this::list);
        router.post("/v1/possible-duplicates/decisions").handler(this::decide);
    }

    private void list(RoutingContext context) {
        Caller caller = BearerAuthHandler.ownCaller(context, Scopes.READ, self.id());
        if (!self.reads(Section.IDENTITY)) {
            throw Problems.forbidden("This organization does not have read access to the identity section.");
        }
        Optional<CardId> card = RequestParameters.parameter(context, "card", "a card id", CardId::new);
        Position from = RequestParameters.parameter(
                        context, "after", "the 'next' value from a previous page", Position::parse)
                .orElse(Position.START);
        int limit = RequestParameters.limit(context);
        Optional<String> purpose = PurposeOfUse.of(context.request());
        store.read(session -> render(
                        session,
                        card.map(id -> ofCard(session, id))
                                .orElseGet(() -> new ReviewQueue(session).page(from, limit))))
                .compose(listing -> auditor.record(caller, listing.cards(), "possible duplicates", purpose)
                        .compose(v -> ReadApi.json(listing.body()).send(context)))
                .onFailure(context::fail);
    }

    private Page ofCard(Session session, CardId card) {
        if (self.visibleParties(session, card).isEmpty()) {
            throw Problems.notFound();
        }
        return new Page(new ReviewQueue(session).of(card), Optional.empty());
    }

    private static Listing render(Session session, Page page) {
        ObjectNode body = JsonNodeFactory.instance.objectNode();
        ArrayNode pairs = body.putArray("pairs");
        page.items().forEach(item -> pairs.add(new ReviewReport(session).of(item)));
        page.next().ifPresent(next -> body.put("next", next.text()));
        return new Listing(
                body,
                page.items().stream()
                        .flatMap(item -> Stream.of(item.card(), item.other()))
                        .distinct()
                        .toList());
    }

    private void decide(RoutingContext context) {
        Caller caller = BearerAuthHandler.ownCaller(context, Scopes.WRITE, self.id());
        Optional<String> purpose = PurposeOfUse.of(context.request());
        JsonBody.fields(context)
                .map(PossibleDuplicatesApi::read)
                .compose(request -> store.read(session -> new IdentityDecisions(self, session)
                                .decide(request.cards().get(0), request.cards().get(1), request.decision()))
                        .compose(changes -> auditor.record(caller, request.cards(), "identity decision", purpose)
                                .compose(v -> submit(changes))))
                .compose(changes -> ApiResponse.json(
                                202, JsonObject.of("changes", changes).toBuffer())
                        .send(context))
                .onFailure(context::fail);
    }

    private Future<List<String>> submit(List<Submission> changes) {
        return SequentialFutures.map(
                changes,
                change -> submitter
                        .enqueue(change)
                        .map(outboxRecord -> outboxRecord.change().hex()));
    }

    private static DecisionRequest read(StrictObjectReader fields) {
        List<CardId> cards = fields.values("cards", CardId::new);
        PersonDecision decision = fields.value("decision", PersonDecision::of);
        fields.end();
        if (cards.size() != 2 || cards.get(0).equals(cards.get(1))) {
            throw fields.malformed("cards", "'cards' must be the ids of two different cards");
        }
        return new DecisionRequest(cards, decision);
    }
}
