package health.countersign.client;

import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.stream.Stream;

/**
 * A card (a patient's shared record), limited to the sections that the caller's organization is allowed to read.
 *
 * @param id the card's id
 * @param entries the current version of each FHIR resource on the card, plus the versions that are not committed yet
 * @param json the complete response, including the fields {@code parties}, {@code flags}, {@code remarks} and {@code
 *     receipt}
 */
public record Card(String id, List<Entry> entries, JsonObject json) {
    static Card of(JsonObject json) {
        JsonObject sections = json.getJsonObject("sections");
        List<Entry> entries = sections.fieldNames().stream()
                .flatMap(name -> {
                    JsonObject section = sections.getJsonObject(name);
                    return Stream.concat(
                            ExactJson.objects(section, "entries").map(entry -> entry(name, entry, true)),
                            ExactJson.objects(section, "unconfirmed").map(entry -> entry(name, entry, false)));
                })
                .toList();
        return new Card(json.getString("card"), entries, json);
    }

    private static Entry entry(String section, JsonObject json, boolean confirmed) {
        return new Entry(
                section,
                json.getString("type"),
                json.getString("id"),
                json.getString("version"),
                json.getString("author"),
                confirmed,
                json.getJsonObject("resource"));
    }
}
