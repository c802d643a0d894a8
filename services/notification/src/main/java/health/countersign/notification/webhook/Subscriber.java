package health.countersign.notification.webhook;

import health.countersign.domain.OrganizationId;
import io.vertx.core.json.JsonObject;
import java.util.Map;
import java.util.Optional;

/**
 * Who made a subscription, and what it wants to hear of.
 *
 * @param subject the person or system within the organization
 * @param purpose what for, if it said so
 * @param filter as a stream takes it
 * @param address at which it reached this service
 */
public record Subscriber(
        OrganizationId organization, String subject, Optional<String> purpose, Map<?, ?> filter, String address) {
    static Subscriber of(JsonObject json) {
        return new Subscriber(
                new OrganizationId(json.getString("organization")),
                json.getString("subject"),
                Optional.ofNullable(json.getString("purpose")),
                json.getJsonObject("filter").getMap(),
                json.getString("address"));
    }

    JsonObject json() {
        return new JsonObject()
                .put("organization", organization.value())
                .put("subject", subject)
                .put("purpose", purpose.orElse(null))
                .put("filter", filter)
                .put("address", address);
    }
}
