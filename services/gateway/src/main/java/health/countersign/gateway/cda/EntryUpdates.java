package health.countersign.gateway.cda;

import static health.countersign.gateway.write.FhirJsonBuilder.concept;
import static health.countersign.gateway.write.FhirJsonBuilder.object;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.fhir.value.ConfidentialityCodes;
import health.countersign.fhir.value.OriginalLinks;
import health.countersign.gateway.write.EntryOwnership;
import health.countersign.gateway.write.ResourceUpdate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Turns the resources of one document into updates of the patient's card. An entry updates a stored entry only if the
 * sender, the patient, the type, the id, the code and the date are all the same, because senders omit and reuse ids.
 */
final class EntryUpdates {
    /** The extension with which an entry refers to the DocumentReference of the document that last stated it. */
    static final String SOURCE_DOCUMENT = OriginalLinks.SOURCE_DOCUMENT;

    /** The extension that holds the creation time of that document. */
    static final String SOURCE_TIME = SOURCE_DOCUMENT + "-time";

    private static final List<String> CODES = List.of("/code", "/medicationCodeableConcept", "/vaccineCode", "/type/0");
    private static final List<String> DATES = List.of(
            "/onsetDateTime",
            "/effectiveDateTime",
            "/effectivePeriod/start",
            "/occurrenceDateTime",
            "/performedDateTime",
            "/performedPeriod/start",
            "/period/start",
            "/dosageInstruction/0/timing/repeat/boundsPeriod/start");

    private final String sender;
    private final ObjectNode context;
    private final String documentTime;
    private final String patient;
    private final Map<String, Integer> keyCounts = new HashMap<>();
    private final Map<JsonNode, ResourceUpdate> updates = new HashMap<>();

    /**
     * Creates the builder for one document.
     *
     * @param sender identifies the organization that runs the gateway and the custodian of the document
     */
    EntryUpdates(String sender, ResourceUpdate patient, ResourceUpdate document, String documentTime) {
        this.sender = sender;
        this.patient = patient.placeholder();
        this.documentTime = documentTime;
        this.context = object(
                "extension",
                List.of(
                        object("url", SOURCE_DOCUMENT, "valueReference", object("reference", document.placeholder())),
                        documentTime.isEmpty() ? object() : object("url", SOURCE_TIME, "valueDateTime", documentTime)));
    }

    /** Returns the prefix of the identifier systems that are private to an organization's gateway. */
    static String namespace(String organization) {
        return "https://countersign.health/cda/" + organization;
    }

    /** Returns the update that writes a resource. A resource that the document repeats exactly gets the same update. */
    ResourceUpdate of(ObjectNode resource) {
        return updates.computeIfAbsent(resource, repeated -> create(resource));
    }

    private ResourceUpdate create(ObjectNode resource) {
        String type = resource.path("resourceType").asText();
        String key = key(resource);
        int occurrence = keyCounts.merge(key, 1, Integer::sum);
        ObjectNode content = withPatient(resource, patient).setAll(context.deepCopy());
        content.remove("meta");
        EntryOwnership.writeChecksum(content);
        ResourceUpdate update = new ResourceUpdate(type, key + "|" + occurrence, List.of()).edit(stored -> {
            // An older document that arrives late must not undo what a newer one stated.
            if (!isCorrected(stored)
                    && !CdaTypeMapper.isBefore(
                            documentTime,
                            extension(stored, SOURCE_TIME).path("valueDateTime").asText())) {
                stored.retain("id", "meta").setAll(content.deepCopy());
            }
        });
        ConfidentialityCodes.ofResource(resource).ifPresent(update::label);
        return update;
    }

    /** Returns a copy of a resource that refers to its patient. */
    static ObjectNode withPatient(ObjectNode resource, String reference) {
        String type = resource.path("resourceType").asText();
        return resource.deepCopy()
                .set(
                        Set.of("AllergyIntolerance", "Immunization").contains(type) ? "patient" : "subject",
                        object("reference", reference));
    }

    /** Returns whether a resource is stored, and someone has changed it since a document wrote it. */
    static boolean isCorrected(JsonNode resource) {
        return (resource.has("subject") || resource.has("patient")) && !EntryOwnership.hasValidChecksum(resource);
    }

    private String key(ObjectNode resource) {
        JsonNode code = firstPresent(resource, CODES);
        return Stream.of(
                        "cda",
                        sender,
                        resource.path("resourceType").asText(),
                        resource.path("resourceType").asText().equals("Condition")
                                ? resource.at("/category/0/coding/0/code").asText()
                                : "",
                        resource.at("/identifier/0/system").asText(),
                        resource.at("/identifier/0/value").asText(),
                        code.at("/coding/0/system").asText(),
                        code.at("/coding/0/code").asText(code.path("text").asText()),
                        firstPresent(resource, DATES).asText())
                .collect(Collectors.joining("|"));
    }

    private static JsonNode firstPresent(ObjectNode resource, List<String> pointers) {
        return pointers.stream()
                .map(resource::at)
                .filter(node -> !node.isMissingNode())
                .findFirst()
                .orElseGet(() -> object());
    }

    /** Returns a resource's extension with the given URL, or an empty object. */
    static JsonNode extension(JsonNode resource, String url) {
        return resource.path("extension")
                .valueStream()
                .filter(extension -> extension.path("url").asText().equals(url))
                .findFirst()
                .orElseGet(() -> object());
    }

    /** Returns a verification status in the code system for an AllergyIntolerance or a Condition. */
    static ObjectNode verificationStatus(ObjectNode resource, String code) {
        boolean condition = resource.path("resourceType").asText().equals("Condition");
        return concept(
                CodeSystems.HL7 + (condition ? "condition-ver-status" : "allergyintolerance-verification"), code);
    }

    /** Returns a stored resource's {@code Type/id}. */
    static String path(JsonNode resource) {
        return resource.path("resourceType").asText() + "/"
                + resource.path("id").asText();
    }
}
