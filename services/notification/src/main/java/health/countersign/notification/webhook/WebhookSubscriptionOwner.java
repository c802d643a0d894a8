package health.countersign.notification.webhook;

import health.countersign.domain.OrganizationId;
import io.vertx.core.json.JsonObject;
import java.util.Map;
import java.util.Optional;

/**
 * The caller who created a webhook subscription, and the notification filter that the caller chose.
 *
 * @param subject the person or system within the organization
 * @param purpose the purpose of use, if the caller stated one
 * @param filter the filter, in the same format as for event streams
 * @param address the address at which the caller reached this service
 */
public record WebhookSubscriptionOwner(
        OrganizationId organization, String subject, Optional<String> purpose, Map<?, ?> filter, String address) {
    static WebhookSubscriptionOwner of(JsonObject json) {
        return new WebhookSubscriptionOwner(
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
