package health.countersign.restapi;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.domain.CardId;
import health.countersign.domain.Section;
import health.countersign.domain.StrictObjectReader;
import health.countersign.member.access.ApiScopes;
import health.countersign.member.access.ResourceAccessPolicy;
import health.countersign.member.admission.PatientLookupService;
import health.countersign.member.api.CardReadPolicy;
import health.countersign.member.api.RequestParameterParser;
import health.countersign.member.audit.AccessAuditor;
import health.countersign.member.audit.WriteAuditor;
import health.countersign.member.identity.LocalMember;
import health.countersign.member.link.PatientComparisonRenderer;
import health.countersign.member.link.PatientMatchReviewQueue;
import health.countersign.member.link.PatientMatchReviewQueue.Page;
import health.countersign.member.link.PatientMatchReviewQueue.Position;
import health.countersign.member.link.SamePatientDecisionPlanner;
import health.countersign.member.runtime.StoreExecutor;
import health.countersign.member.submit.Submission;
import health.countersign.member.submit.Submitter;
import health.countersign.platform.SequentialFutures;
import health.countersign.platform.auth.Caller;
import health.countersign.platform.http.ApiResponse;
import health.countersign.platform.http.BearerAuthHandler;
import health.countersign.platform.http.JsonBodyParser;
import health.countersign.platform.http.Problems;
import health.countersign.platform.http.PurposeOfUseParser;
import health.countersign.platform.http.RequestSpan;
import health.countersign.store.audit.AuditAction;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.entry.SamePatientDecision;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The endpoints for reviewing possible duplicate patients. Staff can list pairs of similar cards, and record whether
 * both cards belong to the same patient.
 */
record PossibleDuplicatesApi(
        LocalMember self,
        StoreExecutor store,
        Submitter submitter,
        AccessAuditor auditor,
        PatientLookupService lookups) {
    private record Listing(ObjectNode body, List<CardId> cards) {}

    private record DecisionRequest(List<CardId> cards, SamePatientDecision decision, boolean consent) {}

    void mount(Router router) {
        router.get("/v1/possible-duplicates").handler(this::list);
        router.post("/v1/possible-duplicates/decisions").handler(this::decide);
    }

    private void list(RoutingContext context) {
        Caller caller = BearerAuthHandler.ownCaller(context, ApiScopes.READ, self.id());
        if (!self.reads(Section.IDENTITY)) {
            throw Problems.forbidden("This organization does not have read access to the identity section.");
        }
        Optional<CardId> card = RequestParameterParser.parameter(context, "card", "a card id", CardId::new);
        Position from = RequestParameterParser.parameter(
                        context, "after", "the 'next' value from a previous page", Position::parse)
                .orElse(Position.START);
        int limit = RequestParameterParser.limit(context);
        Optional<String> purpose = PurposeOfUseParser.of(context.request());
        store.read(session -> {
                    ResourceAccessPolicy access = new CardReadPolicy(caller).entries(session);
                    Predicate<CardId> visible = id -> access.allowsAll("Patient", id);
                    return render(
                            session,
                            card.map(id -> ofCard(session, id, visible))
                                    .orElseGet(() -> new PatientMatchReviewQueue(session).page(from, limit, visible)));
                })
                .compose(listing -> auditor.record(caller, listing.cards(), "possible duplicates", purpose)
                        .compose(v -> JsonResponseBuilder.ok(listing.body()).send(context)))
                .onFailure(context::fail);
    }

    private Page ofCard(SqlSession session, CardId card, Predicate<CardId> visible) {
        if (self.visibleParties(session, card).isEmpty()) {
            throw Problems.notFound();
        }
        List<PatientMatchReviewQueue.Item> items = new PatientMatchReviewQueue(session)
                .of(card).stream()
                        .filter(item -> visible.test(item.card()) && visible.test(item.other()))
                        .toList();
        return new Page(items, Optional.empty());
    }

    private Listing render(SqlSession session, Page page) {
        List<PatientMatchReviewQueue.Item> items = page.items();
        ObjectNode body = JsonNodeFactory.instance.objectNode();
        ArrayNode pairs = body.putArray("pairs");
        items.forEach(item -> pairs.add(new PatientComparisonRenderer(self.epoch(), session).of(item)));
        page.next().ifPresent(next -> body.put("next", next.text()));
        return new Listing(
                body,
                items.stream()
                        .flatMap(item -> Stream.of(item.card(), item.other()))
                        .distinct()
                        .toList());
    }

    private void decide(RoutingContext context) {
        Caller caller = BearerAuthHandler.ownCaller(context, ApiScopes.WRITE, self.id());
        Optional<String> purpose = PurposeOfUseParser.of(context.request());
        JsonBodyParser.fields(context)
                .map(PossibleDuplicatesApi::read)
                .compose(request -> store.read(session -> lookups.findRemote(
                                session, request.cards().get(0), request.cards().get(1)))
                        .compose(remote -> remote.isEmpty()
                                ? decideOnOwnCards(request, caller, purpose, RequestSpan.of(context))
                                : auditor.record(caller, remote.get().card(), "identity decision", purpose)
                                        .compose(_ ->
                                                lookups.decide(remote.get(), request.decision(), request.consent()))
                                        .map(List.<String>of())))
                .compose(changes -> ApiResponse.json(
                                202, JsonObject.of("changes", changes).toBuffer())
                        .send(context))
                .onFailure(context::fail);
    }

    private Future<List<String>> decideOnOwnCards(
            DecisionRequest request, Caller caller, Optional<String> purpose, RequestSpan span) {
        return store.read(session -> new SamePatientDecisionPlanner(self, session)
                        .decide(request.cards().get(0), request.cards().get(1), request.decision()))
                .compose(changes -> auditor.record(caller, request.cards(), "identity decision", purpose)
                        .compose(v -> submit(changes, auditor.forWrites(caller, purpose), span)));
    }

    private Future<List<String>> submit(List<Submission> changes, WriteAuditor writes, RequestSpan span) {
        return SequentialFutures.map(
                changes,
                change -> submitter
                        .enqueue(
                                change,
                                (session, id) -> writes.recordChange(session, change.card(), AuditAction.LINK, id))
                        .onSuccess(outboxRecord -> span.linkChange(outboxRecord.change()))
                        .map(outboxRecord -> outboxRecord.change().hex()));
    }

    private static DecisionRequest read(StrictObjectReader fields) {
        List<CardId> cards = fields.values("cards", CardId::new);
        SamePatientDecision decision = fields.value("decision", SamePatientDecision::of);
        boolean consent = fields.has("consent") && fields.bool("consent");
        fields.end();
        if (cards.size() != 2 || cards.get(0).equals(cards.get(1))) {
            throw fields.malformed("cards", "'cards' must be the ids of two different cards");
        }
        return new DecisionRequest(cards, decision, consent);
    }
}
