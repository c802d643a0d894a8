package health.countersign.fhir;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.fhir.value.ConfidentialityCodes;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A Bundle of type {@code document} (FHIR R4, 3.3). A document is imported like a batch that creates each of its
 * resources, including the Composition. This class reports the information that such an import does not preserve.
 */
public record FhirDocument(JsonNode bundle) {
    /** The value of {@code Bundle.type} in a document. */
    public static final String BUNDLE_TYPE = "document";

    private static final Set<String> IMPORTED_BUNDLE_FIELDS = Set.of("resourceType", "type", "entry");
    private static final Set<String> IMPORTED_ENTRY_FIELDS = Set.of("fullUrl", "resource");

    /** Returns a sentence that names the elements outside the resources, or empty if the Bundle has none. */
    public Optional<String> omissionWarning() {
        List<String> omitted = Stream.concat(
                        otherFields(bundle, IMPORTED_BUNDLE_FIELDS).map(field -> "Bundle." + field),
                        entries()
                                .flatMap(entry -> otherFields(entry, IMPORTED_ENTRY_FIELDS))
                                .map(field -> "Bundle.entry." + field))
                .distinct()
                .toList();
        return omitted.isEmpty()
                ? Optional.empty()
                : Optional.of("Only the resources of a document are stored, so these elements were left out: "
                        + String.join(", ", omitted) + ".");
    }

    /**
     * Returns an explanation if the document is marked as restricted, but none of its resources is. Access is decided
     * for each resource, so the mark of such a document protects nothing.
     */
    public Optional<String> ineffectiveRestriction() {
        List<JsonNode> resources =
                entries().map(entry -> entry.path("resource")).toList();
        boolean marked = ConfidentialityCodes.ofResource(bundle).isPresent()
                || resources.stream()
                        .map(resource -> resource.path("confidentiality").asText())
                        .anyMatch(
                                Set.of(ConfidentialityCodes.RESTRICTED, ConfidentialityCodes.VERY_RESTRICTED)
                                        ::contains);
        return marked
                        && resources.stream()
                                .map(ConfidentialityCodes::ofResource)
                                .allMatch(Optional::isEmpty)
                ? Optional.of("The document is marked as restricted, but this mark does not restrict its resources."
                        + " Add the label R or V to meta.security of each resource that must be restricted.")
                : Optional.empty();
    }

    private Stream<JsonNode> entries() {
        return bundle.path("entry").valueStream();
    }

    private static Stream<String> otherFields(JsonNode object, Set<String> imported) {
        return object.propertyStream().map(Map.Entry::getKey).filter(field -> !imported.contains(field));
    }
}
