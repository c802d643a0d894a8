package health.countersign.restapi;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.domain.Bytes;
import health.countersign.domain.LedgerTransactionPosition;
import health.countersign.member.access.ApiScopes;
import health.countersign.member.api.RequestParameterParser;
import health.countersign.member.identity.LocalMember;
import health.countersign.member.runtime.StoreExecutor;
import health.countersign.platform.http.BearerAuthHandler;
import health.countersign.platform.http.Problems;
import health.countersign.store.ledger.SignedTransactionTable;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.nio.charset.StandardCharsets;
import java.util.Iterator;
import java.util.Optional;

/** The endpoint that returns this organization's copy of the ledger. It works while the ledger is unavailable. */
record LedgerCopyApi(LocalMember self, StoreExecutor store) {
    private static final int MAX_TRANSACTIONS = 500;

    /** A page ends with the transaction that exceeds this number of bytes. */
    private static final int MAX_BYTES = 1 << 20;

    void mount(Router router) {
        router.get("/v1/consortium/transactions").handler(this::list);
    }

    private void list(RoutingContext context) {
        BearerAuthHandler.ownCaller(context, ApiScopes.READ, self.id());
        int lanes = self.document().lanes();
        String expectedLane = "the number of a lane, from 0 to " + (lanes - 1);
        int lane = RequestParameterParser.matching(context, "lane", expectedLane, "\\d{1,3}")
                .map(Integer::valueOf)
                .orElse(0);
        if (lane >= lanes) {
            throw Problems.malformed("'lane' must be " + expectedLane + ".");
        }
        long from = RequestParameterParser.matching(
                        context, "from", "the sequence number of a transaction", "\\d{1,18}")
                .map(Long::valueOf)
                .orElse(0L);
        store.read(session -> page(new SignedTransactionTable(session), lane, from))
                .compose(body -> JsonResponseBuilder.ok(body).send(context))
                .onFailure(context::fail);
    }

    private ObjectNode page(SignedTransactionTable table, int lane, long from) {
        ObjectNode body = JsonNodeFactory.instance.objectNode().put("lane", lane);
        ArrayNode list = body.putArray("transactions");
        Iterator<LedgerTransactionPosition> positions = table.positions(
                        lane, self.consortium().lanes().get(lane), from, MAX_TRANSACTIONS)
                .iterator();
        long bytes = 0;
        while (positions.hasNext() && bytes <= MAX_BYTES) {
            LedgerTransactionPosition position = positions.next();
            ObjectNode item = list.addObject()
                    .put("seq", position.seq())
                    .put("id", position.transaction())
                    .put("height", position.height());
            Optional<byte[]> signed = table.find(position.transaction()).map(Bytes::array);
            signed.ifPresent(json -> item.put("signed", new String(json, StandardCharsets.UTF_8)));
            bytes += signed.map(json -> json.length).orElse(0);
        }
        return body;
    }
}
