package health.countersign.restapi;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.util.RawValue;
import health.countersign.domain.Batch;
import health.countersign.domain.CanonicalJson;
import health.countersign.domain.CardId;
import health.countersign.domain.ChangeId;
import health.countersign.domain.EndorsedChange;
import health.countersign.ledger.Transaction;
import health.countersign.member.access.ApiScopes;
import health.countersign.member.api.CardReadPolicy;
import health.countersign.member.api.RequestParameterParser;
import health.countersign.member.audit.AccessAuditor;
import health.countersign.member.identity.LocalMember;
import health.countersign.member.report.CardProofBuilder;
import health.countersign.member.report.CardProofBuilder.DisclosedChange;
import health.countersign.member.report.CardProofBuilder.Page;
import health.countersign.member.runtime.StoreExecutor;
import health.countersign.platform.auth.Caller;
import health.countersign.platform.http.ApiResponse;
import health.countersign.platform.http.BearerAuthHandler;
import health.countersign.platform.http.Cancellation;
import health.countersign.platform.http.Problems;
import health.countersign.platform.http.PurposeOfUseParser;
import io.vertx.core.buffer.Buffer;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * The endpoints that let a caller verify this service's data independently. They return the members' public keys, and
 * the signed changes as they are stored on the ledger.
 */
record ProofApi(LocalMember self, StoreExecutor store, LedgerPageFetcher ledger, AccessAuditor auditor) {

    /** Mounts the consortium endpoint, which needs no token because it contains only public keys. */
    void mountOpen(Router router) {
        router.get("/v1/consortium").handler(this::consortium);
    }

    void mount(Router router) {
        router.get("/v1/cards/:card/proof").handler(this::card);
        router.get("/v1/cards/:card/changes/:change/proof").handler(this::change);
        router.get("/v1/cards/:card/lane").handler(this::lane);
    }

    /**
     * Responds with the consortium file (the members and their public keys), with its bytes unchanged. An auditor needs
     * this file to verify signatures.
     */
    private void consortium(RoutingContext context) {
        ApiResponse.json(
                        200, Buffer.buffer(CanonicalJson.bytes(self.consortium().tree())))
                .send(context);
    }

    private void card(RoutingContext context) {
        CardReadPolicy reader = CardReadPolicy.ofFilteredRoute(context, self.id());
        CardId card = RequestParameterParser.card(context);
        Optional<ChangeId> after = RequestParameterParser.afterChange(context);
        prove(context, reader, card, "proof", builder -> builder.page(card, after));
    }

    private void change(RoutingContext context) {
        CardReadPolicy reader = CardReadPolicy.ofFilteredRoute(context, self.id());
        CardId card = RequestParameterParser.card(context);
        ChangeId change = RequestParameterParser.change(context);
        if (card.isDirectory() && !reader.readsAllCards()) {
            proveProviderToPatient(context, reader, card, change);
        } else {
            prove(context, reader, card, "proof " + change.hex(), builder -> builder.single(card, change));
        }
    }

    /**
     * Proves a change of a provider directory to a patient, who needs it to prove her own record. The rest of the
     * ledger transaction concerns other patients, so the response has only this change and its consortium version.
     */
    private void proveProviderToPatient(RoutingContext context, CardReadPolicy reader, CardId card, ChangeId change) {
        store.read(session -> new CardProofBuilder(self, session, reader.entries(session)).single(card, change))
                .map(page -> page.changes().stream()
                        .filter(DisclosedChange::hasContent)
                        .findFirst()
                        .orElseThrow(Problems::notFound))
                .compose(disclosed -> ledger.fetch(List.of(disclosed.place().transaction()))
                        .compose(found -> store.compute(() -> response(card, disclosed, found.get(0)))))
                .compose(response -> response.send(context))
                .onFailure(context::fail);
    }

    private void prove(
            RoutingContext context,
            CardReadPolicy reader,
            CardId card,
            String what,
            Function<CardProofBuilder, Page> loadPage) {
        Optional<String> purpose = PurposeOfUseParser.of(context.request());
        store.read(Cancellation.of(context), session -> {
                    reader.require(session, card);
                    return loadPage.apply(new CardProofBuilder(self, session, reader.entries(session)));
                })
                .compose(page -> ledger.fetch(page.transactions())
                        .compose(found -> store.compute(() -> response(card, page, found))))
                .compose(response ->
                        auditor.record(reader.caller(), card, what, purpose).map(response))
                .compose(response -> response.send(context))
                .onFailure(context::fail);
    }

    /**
     * Responds with all ledger transactions of the card's lane, including invalid ones. A caller needs the complete
     * lane to verify that none of the card's changes is missing.
     */
    private void lane(RoutingContext context) {
        Caller caller = BearerAuthHandler.ownCaller(context, ApiScopes.READ, self.id());
        CardId card = RequestParameterParser.card(context);
        Optional<String> after = RequestParameterParser.afterTransaction(context);
        Optional<String> purpose = PurposeOfUseParser.of(context.request());
        store.read(session -> new CardProofBuilder(self, session, new CardReadPolicy(caller).entries(session))
                        .lane(card, after))
                .compose(ids -> ledger.fetch(ids).compose(found -> store.compute(() -> response(card, found))))
                .compose(response ->
                        auditor.record(caller, card, "lane", purpose).map(response))
                .compose(response -> response.send(context))
                .onFailure(context::fail);
    }

    /**
     * Renders a page of a lane's ledger transactions. New transactions can arrive at any time, so every non-empty page
     * has a {@code next} link, even if no further transactions exist yet.
     */
    private static ApiResponse response(CardId card, List<Transaction> found) {
        ObjectNode body = JsonNodeFactory.instance.objectNode().put("card", card.value());
        body.set("transactions", LedgerPageFetcher.list(found));
        if (!found.isEmpty()) {
            String last = found.get(found.size() - 1).id();
            body.put("next", "/v1/cards/%s/lane?after=%s".formatted(card.value(), last));
        }
        return JsonResponseBuilder.ok(body);
    }

    private static ApiResponse response(CardId card, Page page, List<Transaction> found) {
        ObjectNode body = JsonNodeFactory.instance.objectNode().put("card", card.value());
        List<String> fetched = found.stream().map(Transaction::id).toList();
        List<DisclosedChange> changes = page.changes().stream()
                .filter(disclosedChange ->
                        fetched.contains(disclosedChange.place().transaction()))
                .toList();
        ArrayNode list = body.putArray("changes");
        changes.forEach(disclosedChange -> list.add(disclosedChange.tree()));
        body.set("transactions", LedgerPageFetcher.list(found));
        if (page.more() || changes.size() < page.changes().size()) {
            ChangeId last = changes.get(changes.size() - 1).place().change();
            body.put("next", "/v1/cards/%s/proof?after=%s".formatted(card.value(), last.hex()));
        }
        return JsonResponseBuilder.ok(body);
    }

    private static ApiResponse response(CardId card, DisclosedChange disclosed, Transaction transaction) {
        Batch batch = Batch.of(transaction.metadata());
        List<Object> changes = batch.changes().stream()
                .filter(change -> change.id().equals(disclosed.place().change()))
                .<Object>map(EndorsedChange::tree)
                .toList();
        Map<String, Object> metadata = Map.of("consortium", batch.tree().get("consortium"), "changes", changes);
        ObjectNode body = JsonNodeFactory.instance.objectNode().put("card", card.value());
        body.putArray("changes").add(disclosed.tree());
        body.putArray("transactions")
                .addRawValue(new RawValue(CanonicalJson.text(Map.of("id", transaction.id(), "metadata", metadata))));
        return JsonResponseBuilder.ok(body);
    }
}
