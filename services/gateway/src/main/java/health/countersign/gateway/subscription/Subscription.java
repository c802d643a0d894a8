package health.countersign.gateway.subscription;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.gateway.delivery.FhirServer;
import health.countersign.gateway.journal.SubscriptionState;
import health.countersign.gateway.journal.SubscriptionState.Status;
import health.countersign.gateway.journal.SubscriptionStore;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** One version of a subscription. The last three components are parsed from the definition. */
record Subscription(
        String id,
        SubscriptionState state,
        SubscriptionDefinition definition,
        SubscriptionCriteria criteria,
        Instant end,
        Optional<Duration> heartbeat) {

    static Subscription of(String id, SubscriptionState state, SubscriptionDefinition definition) {
        JsonNode resource = definition.resource();
        return new Subscription(
                id,
                state,
                definition,
                SubscriptionCriteria.of(resource),
                Instant.parse(resource.path("end").asText()),
                new SubscriptionChannel(resource.path("channel")).heartbeat());
    }

    static Subscription of(SubscriptionStore.Row row) {
        try {
            return of(row.id(), row.state(), FhirServer.JSON.readValue(row.definition(), SubscriptionDefinition.class));
        } catch (JsonProcessingException unreadable) {
            // The cause is omitted, because its message can quote a header.
            throw new IllegalStateException(
                    "cannot read the subscription " + row.id() + "; a newer gateway may have written it");
        }
    }

    SubscriptionStore.Row toRow() {
        return new SubscriptionStore.Row(
                id, state, FhirServer.JSON.valueToTree(definition).toString());
    }

    SubscriptionTopic topic() {
        return criteria.topic();
    }

    SubscriptionChannel channel() {
        return new SubscriptionChannel(definition.resource().path("channel"));
    }

    Status status() {
        return state.status();
    }

    /** A site's URL is relative, because its gateway does not know its own public address. */
    String url() {
        return (definition.ofSite() ? "" : definition.base() + "/") + "Subscription/" + id;
    }

    /** Returns whether events are numbered. They also are in the status {@code error}, so that none is lost. */
    boolean collectsEvents() {
        return status() != Status.OFF && !definition.adjusted();
    }

    boolean isErased() {
        return !channel().json().has("endpoint");
    }

    Subscription withStatus(Status status, String error, Instant now) {
        return new Subscription(id, state.next(status, error, now), definition, criteria, end, heartbeat);
    }

    /** Returns the resource for a client, without the values of the headers. */
    ObjectNode toResource() {
        ObjectNode resource = definition.resource().deepCopy().put("id", id).put("status", status().wire());
        resource.withObjectProperty("meta")
                .put("versionId", String.valueOf(state.version()))
                .put("lastUpdated", state.changed().toString());
        resource.set(
                "channel",
                channel()
                        .withHeaderValues((name, value) -> SubscriptionChannel.MASK)
                        .json());
        return state.error().isEmpty() ? resource : resource.put("error", state.error());
    }
}
