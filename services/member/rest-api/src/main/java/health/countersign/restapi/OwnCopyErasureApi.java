package health.countersign.restapi;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.domain.CardId;
import health.countersign.domain.StrictObjectReader;
import health.countersign.member.access.ApiScopes;
import health.countersign.member.api.RequestParameterParser;
import health.countersign.member.audit.AccessAuditor;
import health.countersign.member.erasure.OwnCopyErasureService;
import health.countersign.member.erasure.OwnCopyErasureService.Result;
import health.countersign.member.identity.LocalMember;
import health.countersign.member.runtime.StoreExecutor;
import health.countersign.platform.auth.Caller;
import health.countersign.platform.http.BearerAuthHandler;
import health.countersign.platform.http.JsonBodyParser;
import health.countersign.platform.http.PurposeOfUseParser;
import io.vertx.core.Future;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;

/** The endpoint with which a user erases this organization's copy of a card, while other holders keep theirs. */
record OwnCopyErasureApi(LocalMember self, StoreExecutor store, InstantSource clock, AccessAuditor auditor) {

    void mount(Router router) {
        router.post("/v1/cards/:card/own-copy/erasure").handler(this::handle);
    }

    private void handle(RoutingContext context) {
        Caller caller = BearerAuthHandler.ownCaller(context, ApiScopes.ERASE, self.id());
        CardId card = RequestParameterParser.card(context);
        Optional<String> purpose = PurposeOfUseParser.of(context.request());
        JsonBodyParser.fields(context)
                .map(OwnCopyErasureApi::acceptLoss)
                .compose(acceptLoss -> erase(caller, card, acceptLoss, purpose))
                .compose(result -> JsonResponseBuilder.ok(render(card, result)).send(context))
                .onFailure(context::fail);
    }

    /**
     * Writes the audit log entry between the check and the erasure. No copy is then erased without an entry, and the
     * erasure also redacts a purpose that names the patient.
     */
    private Future<Result> erase(Caller caller, CardId card, boolean acceptLoss, Optional<String> purpose) {
        String what = acceptLoss ? "erasure of own copy, accepting loss" : "erasure of own copy";
        return store.read(session -> new OwnCopyErasureService(self, session).check(card, acceptLoss, clock.instant()))
                .compose(allowed -> auditor.record(caller, card, what, purpose))
                .compose(recorded -> store.write(
                        session -> new OwnCopyErasureService(self, session).erase(card, acceptLoss, clock.instant())));
    }

    private static boolean acceptLoss(StrictObjectReader fields) {
        boolean accepted = fields.has("acceptLoss") && fields.bool("acceptLoss");
        fields.end();
        return accepted;
    }

    private static ObjectNode render(CardId card, Result result) {
        ObjectNode body =
                JsonNodeFactory.instance.objectNode().put("card", card.value()).put("changes", result.changes());
        putStrings(body, "parties", result.parties());
        putStrings(body, "lost", result.lost());
        putStrings(body, "linkedCards", result.linked());
        putStrings(body, "flags", result.warnings());
        return body;
    }

    private static void putStrings(ObjectNode body, String field, List<?> values) {
        values.stream().map(Object::toString).forEach(body.putArray(field)::add);
    }
}
