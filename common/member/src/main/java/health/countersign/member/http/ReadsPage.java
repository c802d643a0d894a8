package health.countersign.member.http;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.domain.CardId;
import health.countersign.member.store.engine.Session;
import health.countersign.member.store.reads.Reads;
import health.countersign.member.store.reads.Reads.Recorded;
import health.countersign.platform.http.Answer;
import io.vertx.ext.web.RoutingContext;
import java.util.List;

/** Who read what of a card, after a number, in the order in which it was recorded. */
record ReadsPage(long after, int limit) {
    /** Without a wish. */
    private static final int MOST = 10_000;

    static ReadsPage of(RoutingContext context) {
        boolean wished = context.request().getParam("limit") != null;
        return new ReadsPage(Requests.afterNumber(context), wished ? Requests.limit(context) : MOST);
    }

    Answer read(Session session, CardId card) {
        return page(new Reads(session).of(card, after, limit), "/v1/cards/%s/reads".formatted(card.value()), false);
    }

    /** Citations that no claim followed, of all cards. */
    Answer unclaimed(List<Recorded> page) {
        return page(page, "/v1/reads/unclaimed", true);
    }

    private Answer page(List<Recorded> page, String path, boolean withCards) {
        ObjectNode body = JsonNodeFactory.instance.objectNode();
        ArrayNode reads = body.putArray("reads");
        page.forEach(recorded -> add(reads.addObject(), recorded, withCards));
        Answer answer = ReadApi.json(body);
        return page.size() < limit
                ? answer
                : answer.with(
                        "link",
                        "<%s?after=%d&limit=%d>; rel=\"next\""
                                .formatted(path, page.get(limit - 1).place().length(), Math.min(limit, Requests.MOST)));
    }

    private static void add(ObjectNode node, Recorded recorded, boolean withCard) {
        Reads.Reading reading = recorded.reading();
        node.put("at", reading.at())
                .put("organization", reading.organization().value())
                .put("subject", reading.subject())
                .put("what", reading.what());
        reading.reason().ifPresent(reason -> node.put("reason", reason));
        node.put("number", recorded.place().length())
                .put("hash", recorded.place().head());
        if (withCard) {
            node.put("card", reading.card().value());
        }
    }
}
