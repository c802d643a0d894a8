package health.countersign.gateway.subscription;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.gateway.delivery.FhirServer;
import health.countersign.gateway.journal.EventFocus;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/** Builds one notification Bundle, whose first entry is the status of the subscription as a Parameters resource. */
final class NotificationBuilder {
    private final Subscription subscription;
    private final PayloadContent content;
    private final ObjectNode status = FhirServer.JSON.createObjectNode().put("resourceType", "Parameters");
    private final Map<String, ObjectNode> entries = new LinkedHashMap<>();

    /**
     * Starts a notification.
     *
     * @param type the notification type, such as {@code handshake}
     * @param events the value of {@code events-since-subscription-start}
     */
    NotificationBuilder(Subscription subscription, String type, long events) {
        this.subscription = subscription;
        this.content = subscription.channel().content();
        setReference(addParameter("subscription"), subscription.url());
        // The topic reveals the kind of event, so the Subscriptions Backport IG omits it from empty payloads.
        if (content != PayloadContent.EMPTY) {
            addParameter("topic").put("valueCanonical", subscription.topic().url());
        }
        addParameter("status").put("valueCode", subscription.status().wire());
        addParameter("type").put("valueCode", type);
        addParameter("events-since-subscription-start").put("valueString", String.valueOf(events));
        if (!subscription.state().error().isEmpty()) {
            addParameter("error")
                    .putObject("valueCodeableConcept")
                    .put("text", subscription.state().error());
        }
    }

    NotificationBuilder add(EventPayload payload) {
        ObjectNode event = addParameter("notification-event");
        addPart(event, "event-number")
                .put("valueString", String.valueOf(payload.event().number()));
        addPart(event, "timestamp").put("valueInstant", payload.event().time().toString());
        if (content != PayloadContent.EMPTY && payload.resource().isPresent()) {
            addFocus(event, payload.event().focus().orElseThrow(), payload);
        }
        return this;
    }

    private void addFocus(ObjectNode event, EventFocus focus, EventPayload payload) {
        String path = subscription.topic().payloadPath(focus);
        boolean isBundle = subscription.topic().isAuthorization();
        String fullUrl = isBundle ? "urn:uuid:" + UUID.nameUUIDFromBytes(path.getBytes(UTF_8)) : url(focus.resource());
        setReference(addPart(event, "focus"), isBundle ? fullUrl : url(focus.version()));
        setReference(addPart(event, "additional-context"), url(focus.provenance()));
        for (String trigger : focus.triggers()) {
            String[] coding = trigger.split("\\|", 2);
            ObjectNode value =
                    addPart(event, "trigger").putObject("valueCoding").put("code", coding[1]);
            // The code system of feed-event is a draft, and HAPI's validator rejects unknown systems below hl7.org.
            if (!trigger.equals(SubscriptionFilter.FEED_EVENT)) {
                value.put("system", coding[0]);
            }
        }
        addEntry(fullUrl, path, payload.resource().filter(resource -> content == PayloadContent.FULL_RESOURCE));
        addEntry(
                url(focus.provenance()),
                focus.provenance(),
                payload.provenance().map(NotificationBuilder::withoutTargets));
        if (entries.get(focus.provenance()).get("resource") instanceof ObjectNode provenance) {
            provenance.withArrayProperty("target").addObject().put("reference", focus.version());
        }
    }

    /** A change can also have resources that the subscriber may not know of, so only each focus becomes a target. */
    private static ObjectNode withoutTargets(ObjectNode provenance) {
        ObjectNode copy = provenance.objectNode().setAll(provenance);
        copy.putArray("target");
        return copy;
    }

    private void addEntry(String fullUrl, String path, Optional<ObjectNode> resource) {
        ObjectNode entry = status.objectNode().put("fullUrl", fullUrl);
        resource.ifPresent(found -> entry.set("resource", found));
        entries.putIfAbsent(path, withRequest(entry, path));
    }

    /** Returns the status as a Bundle entry without a request. */
    ObjectNode statusEntry() {
        String id = UUID.randomUUID().toString();
        return status.objectNode().put("fullUrl", "urn:uuid:" + id).set("resource", status.put("id", id));
    }

    ObjectNode build(Instant now) {
        ObjectNode bundle = status.objectNode()
                .put("resourceType", "Bundle")
                .put("type", "history")
                .put("timestamp", now.toString());
        bundle.putArray("entry")
                .add(withRequest(statusEntry(), subscription.url() + "/$status"))
                .addAll(entries.values());
        return bundle;
    }

    private String url(String path) {
        return subscription.definition().base() + "/" + path;
    }

    private ObjectNode addParameter(String name) {
        return status.withArrayProperty("parameter").addObject().put("name", name);
    }

    private static ObjectNode addPart(ObjectNode event, String name) {
        return event.withArrayProperty("part").addObject().put("name", name);
    }

    private static void setReference(ObjectNode parameter, String reference) {
        parameter.putObject("valueReference").put("reference", reference);
    }

    private static ObjectNode withRequest(ObjectNode entry, String url) {
        entry.putObject("request").put("method", "GET").put("url", url);
        entry.putObject("response").put("status", "200");
        return entry;
    }
}
