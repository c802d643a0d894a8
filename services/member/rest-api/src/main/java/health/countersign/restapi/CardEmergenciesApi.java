package health.countersign.restapi;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.domain.CardId;
import health.countersign.member.api.CardReadPolicy;
import health.countersign.member.api.RequestParameterParser;
import health.countersign.member.audit.AccessAuditor;
import health.countersign.member.emergency.CardEmergencyFinder;
import health.countersign.member.emergency.CardEmergencyFinder.Emergency;
import health.countersign.member.identity.LocalMember;
import health.countersign.member.runtime.StoreExecutor;
import health.countersign.platform.http.Problems;
import health.countersign.platform.http.PurposeOfUseParser;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.ledger.LockedCardFinder;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Handles {@code GET /v1/cards/{card}/emergencies}, which lists who opened a card in an emergency, and why. */
record CardEmergenciesApi(LocalMember self, StoreExecutor store, AccessAuditor auditor) {

    void mount(Router router) {
        router.get("/v1/cards/:card/emergencies").handler(this::list);
    }

    private void list(RoutingContext context) {
        CardReadPolicy access = CardReadPolicy.of(context, self.id());
        CardId card = RequestParameterParser.card(context);
        Optional<String> purpose = PurposeOfUseParser.of(context.request());
        store.read(session -> render(visible(session, access, card)))
                .compose(body -> auditor.record(access.caller(), card, "card emergencies", purpose)
                        .map(body))
                .compose(body -> JsonResponseBuilder.ok(body).send(context))
                .onFailure(context::fail);
    }

    /** Returns the emergencies that the caller may see. On a locked card, staff see only their organization's own. */
    private List<Emergency> visible(SqlSession session, CardReadPolicy access, CardId card) {
        access.require(session, card);
        if (self.visibleParties(session, card).isEmpty()) {
            throw Problems.notFound();
        }
        Instant now = access.caller().requestTime();
        boolean all = access.caller().isPatientOrGuardian()
                || new LockedCardFinder(session, self.id(), now).of(card).isEmpty();
        return new CardEmergencyFinder(self, session)
                .of(card, now).stream()
                        .filter(emergency -> all || emergency.terms().reader().equals(self.id()))
                        .toList();
    }

    private static ObjectNode render(List<Emergency> emergencies) {
        ObjectNode body = JsonNodeFactory.instance.objectNode();
        ArrayNode list = body.putArray("emergencies");
        for (Emergency emergency : emergencies) {
            ObjectNode node = list.addObject()
                    .put("organization", emergency.terms().reader().value())
                    .put("since", emergency.terms().since().toString())
                    .put("until", emergency.terms().until().toString())
                    .put("active", emergency.active())
                    .put("consent", emergency.consent());
            emergency.reason().ifPresent(reason -> node.put("reason", reason));
        }
        return body;
    }
}
