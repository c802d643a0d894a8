package health.countersign.clinical.cds;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.chart.warning.Level;
import java.util.Optional;
import java.util.UUID;

/**
 * A card of CDS Hooks: one message that the client shows to its user. It is unrelated to a patient's card.
 *
 * @param topic a stable code by which clients can filter cards
 * @param summary plain text of fewer than 140 characters
 * @param detail Markdown
 */
record CdsCard(String topic, Level level, String summary, String detail) {
    private static final String TOPICS = "https://countersign.health/cds-topics";

    /**
     * Returns the card's JSON with a new {@code uuid}.
     *
     * @param chartUrl the patient's page, or empty if the patient was not identified
     */
    ObjectNode toJson(Optional<String> chartUrl) {
        ObjectNode card = JsonNodeFactory.instance
                .objectNode()
                .put("uuid", UUID.randomUUID().toString())
                .put("summary", summary)
                .put("indicator", level.code());
        if (!detail.isEmpty()) {
            card.put("detail", detail);
        }
        card.putObject("source")
                .put("label", "Countersign shared record")
                .putObject("topic")
                .put("system", TOPICS)
                .put("code", topic);
        chartUrl.ifPresent(url -> card.putArray("links")
                .addObject()
                .put("label", "Open the shared record")
                .put("url", url)
                .put("type", "absolute"));
        return card;
    }
}
