package health.countersign.restapi;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.domain.Digest;
import health.countersign.domain.Event.BatchDrafted;
import health.countersign.domain.Seal;
import health.countersign.domain.Signature;
import health.countersign.domain.StrictObjectReader;
import health.countersign.member.access.ApiScopes;
import health.countersign.member.amendment.EpochStartRequester;
import health.countersign.member.identity.LocalMember;
import health.countersign.member.runtime.StoreExecutor;
import health.countersign.platform.http.BearerAuthHandler;
import health.countersign.platform.http.JsonBodyParser;
import health.countersign.platform.http.ProblemException;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.ledger.EpochTable;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The endpoints for activating a new version of the consortium document with a recovery key. A new version takes effect
 * through a ledger transaction, which organizations must seal (sign). An organization keeps its recovery key offline
 * and never gives it to a service. An operator therefore signs the transaction with that key and submits the signature
 * to these endpoints.
 */
record AmendmentActivationApi(LocalMember self, StoreExecutor store, EpochStartRequester amendments) {

    void mount(Router router) {
        router.get("/v1/consortium/epochs").handler(this::lanes);
        router.post("/v1/consortium/epochs/seals").handler(this::seal);
    }

    private void lanes(RoutingContext context) {
        BearerAuthHandler.ownCaller(context, ApiScopes.READ, self.id());
        store.read(session -> IntStream.range(0, self.document().lanes())
                        .mapToObj(new EpochTable(session)::version)
                        .toList())
                .compose(versions -> JsonResponseBuilder.ok(lanes(versions)).send(context))
                .onFailure(context::fail);
    }

    private ObjectNode lanes(List<Long> versions) {
        ObjectNode body = JsonNodeFactory.instance.objectNode();
        ArrayNode lanes = body.putArray("lanes");
        for (int lane = 0; lane < versions.size(); lane++) {
            ObjectNode node = lanes.addObject().put("lane", lane).put("version", versions.get(lane));
            amendments.epochDraft(lane).ifPresent(draft -> node.put("draft", draft.transaction()));
        }
        return body;
    }

    private void seal(RoutingContext context) {
        BearerAuthHandler.ownCaller(context, ApiScopes.WRITE, self.id());
        JsonBodyParser.fields(context)
                .map(this::seal)
                .compose(seal -> store.read(session -> verified(session, seal)))
                .compose(amendments::publishSeal)
                .compose(v -> context.response().setStatusCode(204).end())
                .onFailure(context::fail);
    }

    private Seal seal(StrictObjectReader fields) {
        int lane = fields.index("lane", self.document().lanes() - 1);
        Digest message = fields.value("message", Digest::new);
        Signature signature = fields.value("signature", Signature::new);
        fields.end();
        return amendments
                .epochDraft(lane)
                .map(BatchDrafted::batch)
                .filter(draft -> draft.message().equals(message))
                .map(draft -> new Seal(draft, self.id(), signature))
                .orElseThrow(() -> new ProblemException(
                        409,
                        "draft-outdated",
                        "Wrong or outdated transaction signed",
                        "The signed transaction is not the one that would activate the amendment on this"
                                + " lane. It may be outdated. Fetch the pending transactions again and sign those."));
    }

    private Seal verified(SqlSession session, Seal seal) {
        byte[] message = seal.batch().message().bytes();
        return self.epochContext(session, seal.batch().lane())
                .document()
                .organization(self.id())
                .filter(own -> self.signatures().verifies(own.keys().recovery(), message, seal.signature()))
                .map(own -> seal)
                .orElseThrow(() -> new ProblemException(
                        422,
                        "seal-invalid",
                        "Invalid seal",
                        "The signature is invalid. It must be made with the organization's recovery key from"
                                + " the consortium version that currently applies to this lane."));
    }
}
