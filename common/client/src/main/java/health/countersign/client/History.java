package health.countersign.client;

import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.stream.Stream;

/**
 * The history of a card.
 *
 * @param card the card's id
 * @param versions every committed version of every FHIR resource that the caller's organization is allowed to read,
 *     oldest first
 * @param proposals the changes that wrote these versions, in the same order, followed by the undecided, rejected and
 *     expired changes
 * @param json the complete response
 */
public record History(String card, List<Entry> versions, List<Proposal> proposals, JsonObject json) {
    static History of(JsonObject json) {
        String card = json.getString("card");
        return new History(
                card,
                ExactJson.objects(json, "changes").flatMap(History::versions).toList(),
                Stream.concat(ExactJson.objects(json, "changes"), ExactJson.objects(json, "proposals"))
                        .map(proposal -> Proposal.of(card, proposal))
                        .toList(),
                json);
    }

    private static Stream<Entry> versions(JsonObject change) {
        return ExactJson.objects(change, "entries")
                .map(entry -> new Entry(
                        change.getString("section"),
                        entry.getString("type"),
                        entry.getString("id"),
                        change.getString("change"),
                        change.getString("author"),
                        true,
                        entry.getJsonObject("resource")));
    }
}
