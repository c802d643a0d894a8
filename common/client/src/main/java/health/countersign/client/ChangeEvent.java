package health.countersign.client;

import io.vertx.core.json.JsonObject;

/**
 * A step in the life of a change, as the stream told it.
 *
 * @param cursor from where the stream goes on after it
 * @param id the same when the event is told again
 * @param step such as {@code approved}
 * @param change the change's id
 * @param time in ISO 8601
 * @param data what else is known; codes and ids, never content
 */
public record ChangeEvent(
        String cursor, String id, String step, String change, String card, String time, JsonObject data) {
    private static final String PREFIX = "health.countersign.";
    private static final String SUFFIX = ".v1";

    /** Whether the change is final with this step. */
    public boolean isLast() {
        return Proposal.FINAL.contains(step);
    }

    static ChangeEvent of(JsonObject message) {
        JsonObject event = message.getJsonObject("event");
        String type = event.getString("type");
        return new ChangeEvent(
                message.getString("cursor"),
                event.getString("id"),
                type.substring(PREFIX.length(), type.length() - SUFFIX.length()),
                event.getString("proposalid"),
                event.getString("subject"),
                event.getString("time"),
                event.getJsonObject("data"));
    }
}
