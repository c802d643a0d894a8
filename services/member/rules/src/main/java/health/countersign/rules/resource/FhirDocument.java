package health.countersign.rules.resource;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.domain.Bytes;
import health.countersign.domain.Section;
import health.countersign.fhir.JsonEditor;
import health.countersign.fhir.value.ConfidentialityCodes;
import health.countersign.fhir.value.OriginalLinks;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A Bundle of type {@code document} (FHIR R4, 3.3). A document is imported like a batch that creates each of its
 * resources. If all of them are stored, the unchanged document follows as the attachment of a DocumentReference.
 *
 * @param content the document as it was received
 */
public record FhirDocument(JsonNode bundle, Bytes content, String contentType) {
    /** The value of {@code Bundle.type} in a document. */
    public static final String BUNDLE_TYPE = "document";

    public static final String JSON_TYPE = "application/fhir+json";

    /** The reason for omitting the original of a document that was imported only in part. */
    public static final String INCOMPLETE = "Some of its resources are not stored, and it would contain their data.";

    /** The encoded document must fit into one request. */
    private static final int MAX_ORIGINAL_BYTES = 10_000_000;

    private static final String TYPE = "resourceType";
    private static final Pattern PATIENT_REFERENCE = Pattern.compile("\\bPatient/([^/]+)");

    /** The sections that every party needs for its review, so that a document's mark does not apply to them. */
    private static final Set<Section> SHARED_SECTIONS = Set.of(Section.IDENTITY, Section.CONSENT);

    /** Returns the code R or V if {@code Bundle.meta.security} or {@code Composition.confidentiality} has it. */
    public Optional<String> restriction() {
        return ConfidentialityCodes.highest(Stream.concat(
                ConfidentialityCodes.ofResource(bundle).stream(),
                resources().map(resource -> resource.path("confidentiality").asText())));
    }

    /** Returns a sentence about the limits of the document's restriction, or empty if it is not restricted. */
    public Optional<String> restrictionWarning() {
        return restriction()
                .map(code -> "The document is marked " + code + ", so its resources get that label"
                        + " and are withheld from the other organizations."
                        + " Patients, relatives, providers and Consents cannot be restricted, and stay shared.");
    }

    /** Raises the label of a resource to a document's {@link #restriction}. Only its {@code meta} changes. */
    public static byte[] restrict(byte[] resource, String code) {
        JsonNode tree = FhirJsonCodec.read(resource);
        String type = tree.path(TYPE).asText();
        ResourceSectionTable sections = ResourceSectionTable.r4();
        boolean labeled = ConfidentialityCodes.ofResource(tree)
                .filter(own -> own.equals(code) || own.equals(ConfidentialityCodes.VERY_RESTRICTED))
                .isPresent();
        return labeled || !sections.supports(type) || SHARED_SECTIONS.contains(sections.sectionOf(type))
                ? resource
                : new JsonEditor()
                        .remove("/meta")
                        .addJson(
                                "",
                                "meta",
                                ConfidentialityCodes.labeledMeta(tree, code).toString())
                        .apply(resource);
    }

    /** Returns the reason why this document can never be stored as a whole, or empty if it can be. */
    public Optional<String> originalObstacle() {
        if (ofType("Patient").count() > 1 || ofType("Bundle").findAny().isPresent()) {
            return Optional.of("It has several Patients or a nested Bundle, so it may contain another person's data.");
        }
        if (namesAnotherPatient()) {
            return Optional.of("A resource of an unsupported type names another Patient.");
        }
        return content.length() > MAX_ORIGINAL_BYTES ? Optional.of("It exceeds the limit of 10 MB.") : Optional.empty();
    }

    /**
     * Returns a batch Bundle that creates the original. It contains no timestamp or random value, so sending it again
     * creates no change. The server adds the subject.
     *
     * @param entries the stored resources of the document, as {@code Type/id}, in the order of the document
     */
    public byte[] originalBundle(List<String> entries) {
        ObjectNode original = original();
        ArrayNode related = original.putObject("context").putArray("related");
        entries.stream().distinct().forEach(entry -> related.addObject().put("reference", entry));
        ObjectNode batch =
                JsonNodeFactory.instance.objectNode().put(TYPE, "Bundle").put("type", "batch");
        ObjectNode entry = batch.putArray("entry").addObject();
        entry.put(
                "fullUrl",
                "urn:uuid:" + UUID.nameUUIDFromBytes(content.digest().hex().getBytes(UTF_8)));
        entry.set("resource", original);
        entry.putObject("request").put("method", "POST").put("url", "DocumentReference");
        return FhirJsonCodec.bytes(batch);
    }

    private ObjectNode original() {
        ObjectNode original = JsonNodeFactory.instance
                .objectNode()
                .put(TYPE, "DocumentReference")
                .put("status", "current");
        ConfidentialityCodes.highest(Stream.concat(
                        restriction().stream(),
                        resources().flatMap(resource -> ConfidentialityCodes.ofResource(resource).stream())))
                .ifPresent(code -> original.set("meta", ConfidentialityCodes.labeledMeta(original, code)));
        original.putArray("category").add(OriginalLinks.kind("fhir-document", "Original document"));
        ObjectNode attachment = original.putArray("content").addObject().putObject("attachment");
        ofType("Composition").findFirst().ifPresent(composition -> {
            composition.optional("type").ifPresent(type -> original.set("type", type));
            composition.optional("title").ifPresent(title -> attachment.set("title", title));
            composition.optional("date").ifPresent(date -> attachment.set("creation", date));
        });
        attachment
                .put("contentType", contentType)
                .put("data", Base64.getEncoder().encodeToString(content.array()));
        return original;
    }

    /** Checks the resources of unsupported types, because only the original would put them on the card. */
    private boolean namesAnotherPatient() {
        Map<Boolean, List<JsonNode>> bySupport = resources()
                .collect(Collectors.partitioningBy(resource ->
                        ResourceSectionTable.r4().supports(resource.path(TYPE).asText())));
        Set<String> known = Stream.concat(
                        ofType("Patient").map(patient -> patient.path("id").asText()),
                        bySupport.get(true).stream().flatMap(FhirDocument::referencedPatients))
                .collect(Collectors.toSet());
        return bySupport.get(false).stream()
                .anyMatch(resource -> resource.findValuesAsText(TYPE).contains("Patient")
                        || !referencedPatients(resource).allMatch(known::contains));
    }

    private static Stream<String> referencedPatients(JsonNode resource) {
        return resource.findValuesAsText("reference").stream()
                .flatMap(reference -> PATIENT_REFERENCE.matcher(reference).results())
                .map(match -> match.group(1));
    }

    private Stream<JsonNode> ofType(String type) {
        return resources().filter(resource -> resource.path(TYPE).asText().equals(type));
    }

    private Stream<JsonNode> resources() {
        return bundle.path("entry").valueStream().map(entry -> entry.path("resource"));
    }
}
