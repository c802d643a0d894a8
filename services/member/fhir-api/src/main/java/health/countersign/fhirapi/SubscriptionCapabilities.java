package health.countersign.fhirapi;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.stream.Stream;

/** Declares the gateway's topics and interactions in a CapabilityStatement (Subscriptions R5 Backport 1.1.0). */
final class SubscriptionCapabilities {
    private static final String BACKPORT = "http://hl7.org/fhir/uv/subscriptions-backport/";
    private static final List<String> TOPICS = List.of(
            "http://hl7.org/fhir/us/core/SubscriptionTopic/patient-data-feed",
            "http://hl7.org/fhir/us/davinci-pas/SubscriptionTopic/PASSubscriptionTopic",
            "https://countersign.health/SubscriptionTopic/authorization-requested");

    private SubscriptionCapabilities() {}

    static void addTo(ObjectNode statement) {
        statement
                .withArrayProperty("instantiates")
                .add(BACKPORT + "CapabilityStatement/backport-subscription-server-r4");
        ObjectNode resource = statement.withArray("/rest/0/resource").addObject();
        ArrayNode topics = resource.putArray("extension");
        TOPICS.forEach(topic -> topics.addObject()
                .put("url", BACKPORT + "StructureDefinition/capabilitystatement-subscriptiontopic-canonical")
                .put("valueCanonical", topic));
        resource.put("type", "Subscription");
        resource.putArray("supportedProfile").add(BACKPORT + "StructureDefinition/backport-subscription");
        resource.put("documentation", "Served by the organization's gateway. Requires subscriptions:write.");
        ArrayNode interactions = resource.putArray("interaction");
        Stream.of("read", "search-type", "create", "update", "delete")
                .forEach(code -> interactions.addObject().put("code", code));
        ArrayNode parameters = resource.putArray("searchParam");
        Stream.of("_id", "status", "type")
                .forEach(name -> parameters.addObject().put("name", name).put("type", "token"));
        parameters.addObject().put("name", "criteria").put("type", "string");
        parameters.addObject().put("name", "url").put("type", "uri");
        ArrayNode operations = resource.putArray("operation");
        Stream.of("status", "events")
                .forEach(name -> operations
                        .addObject()
                        .put("name", name)
                        .put("definition", BACKPORT + "OperationDefinition/backport-subscription-" + name));
    }
}
