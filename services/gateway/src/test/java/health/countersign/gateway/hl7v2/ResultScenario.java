package health.countersign.gateway.hl7v2;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.gateway.write.Uncertainty;
import java.io.IOException;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Builds messages about one new patient, and reads that patient's stored resources. */
record ResultScenario(GatewayFixture fixture, String patient) {
    private static final AtomicInteger PATIENTS = new AtomicInteger();

    ResultScenario(GatewayFixture fixture) {
        this(fixture, "S" + PATIENTS.incrementAndGet());
    }

    /** Builds a message that was sent at the given hour, from 10 to 23. */
    String message(String type, int hour, String... segments) {
        return GatewayFixture.message(type, patient, segments).replace("20261222083000", "20261222" + hour + "0000");
    }

    String oru(int hour, String... segments) {
        return message("ORU^R01", hour, segments);
    }

    /** Builds the OBR segment of order F1, with the given result status (OBR-25). */
    static String obr(String status) {
        return "OBR|1||F1|PANEL^Panel|||202612220700" + "|".repeat(18) + status;
    }

    static String obx(String type, String code, String subId, String value, String status) {
        return "OBX|1|" + type + "|" + code + "|" + subId + "|" + value + "||||||" + status;
    }

    List<ObjectNode> all(String type) {
        return fixture.service.of(patient, type);
    }

    /** Returns one line for each resource, with the values at the JSON pointers. */
    List<String> lines(String type, String... pointers) {
        return all(type).stream()
                .map(resource -> Stream.of(pointers)
                        .map(resource::at)
                        .map(JsonNode::asText)
                        .filter(text -> !text.isEmpty())
                        .collect(Collectors.joining(" ")))
                .toList();
    }

    List<String> results() {
        return lines("Observation", "/valueQuantity/value", "/valueString", "/status");
    }

    /** Returns the reason why each resource is uncertain, or an empty string for one that is not. */
    List<String> doubts(String type) {
        return all(type).stream().map(Uncertainty::reason).toList();
    }

    /** Delivers a message, and returns the warnings of its status that need attention. */
    List<String> attention(String message) throws IOException {
        fixture.deliver(message);
        return fixture.report(message)
                .path("attention")
                .valueStream()
                .map(JsonNode::asText)
                .toList();
    }

    static String path(JsonNode resource) {
        return resource.path("resourceType").asText() + "/"
                + resource.path("id").asText();
    }

    /** Stores a resource under the id that release 0.3.0 derived from the key, and returns its path. */
    String storeAsReleased(String type, String key, String elements) {
        String owner = all("Patient").get(0).path("id").asText();
        ObjectNode resource = (ObjectNode) StubService.json("{" + elements.replace('\'', '"') + "}");
        resource.put("resourceType", type)
                .put(
                        "id",
                        UUID.nameUUIDFromBytes(String.join("\n", "hl7v2", owner, type, key)
                                        .getBytes(UTF_8))
                                .toString())
                .putObject(type.equals("AllergyIntolerance") ? "patient" : "subject")
                .put("reference", "Patient/" + owner);
        fixture.service.resources.put(path(resource), resource);
        return path(resource);
    }
}
