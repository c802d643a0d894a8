package health.countersign.rules.resource;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.domain.ChangeId;
import health.countersign.fhir.value.FhirReference;
import health.countersign.fhir.value.FieldPath;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The patient, encounter, code and time of a resource. These values are hashed separately when a change is signed, so
 * that each can be proven authentic without revealing the resource. A missing value is an empty string.
 *
 * @param code {@code system|code} of the first coding
 * @param period the resource's time as {@code start/end}, with both parts as written in the resource. A single instant
 *     has no end, as in {@code 2026-01-02T10:00:00Z/}.
 * @param encounter the referenced Encounter on the same card, as {@code Encounter/<id>}
 * @param patient the referenced Patient on the same card, as {@code Patient/<id>}; for a Patient, its own type and id
 */
public record CitableEntryFields(String type, String id, String code, String period, String encounter, String patient) {
    private static final String PATIENT = "Patient";

    /**
     * Extracts a resource's patient, encounter, code and time for use by the review rules.
     *
     * @throws ResourceSectionTable.UnsupportedTypeException if the section table does not list the resource's type
     */
    public static CitableEntryFields of(JsonNode resource) {
        return of(resource, ResourceSectionTable.r4().row(type(resource)).paths());
    }

    /**
     * Extracts the values that go into a change's content hash. Never change how
     * these values are extracted: existing changes would no longer match their signed hashes.
     *
     * @throws ResourceSectionTable.UnsupportedTypeException if the content format does not support the type
     */
    public static CitableEntryFields forCommitment(JsonNode resource) {
        return of(resource, CitableFieldPaths.forCommitment(type(resource)));
    }

    private static CitableEntryFields of(JsonNode resource, CitableFieldPaths paths) {
        String type = type(resource);
        String id = resource.path("id").asText("");
        String patient = type.equals(PATIENT) ? PATIENT + "/" + id : localReference(paths.patient(), resource, PATIENT);
        return new CitableEntryFields(
                type,
                id,
                code(paths.code(), resource),
                period(paths.when(), resource),
                localReference(paths.encounter(), resource, "Encounter"),
                patient);
    }

    private static String type(JsonNode resource) {
        return resource.path("resourceType").asText("");
    }

    private static String code(FieldPath path, JsonNode resource) {
        return path.all(resource)
                .flatMap(concept -> Stream.concat(
                        FieldPath.of("coding").all(concept), Stream.of(concept).filter(node -> node.has("code"))))
                .findFirst()
                .map(CitableEntryFields::coding)
                .orElse("");
    }

    private static String coding(JsonNode coding) {
        return coding.path("system").asText("") + "|" + coding.path("code").asText("");
    }

    private static String period(FieldPath path, JsonNode resource) {
        return path.first(resource)
                .map(when -> when.isObject()
                        ? when.path("start").asText("") + "/" + when.path("end").asText("")
                        : when.asText("") + "/")
                .orElse("");
    }

    private static String localReference(FieldPath path, JsonNode resource, String type) {
        return path.first(resource)
                .map(node -> FhirReference.of(node.path("reference").asText("")))
                .filter(reference -> reference.isLocal()
                        && reference.type().map(type::equals).orElse(true))
                .map(reference -> type + "/" + reference.id())
                .orElse("");
    }

    /**
     * Returns all of these fields as a {@link DisclosedEntryFields}, the form in which a reviewer sees the fields of a
     * resource.
     */
    public DisclosedEntryFields cite(ChangeId change) {
        return new DisclosedEntryFields(
                change, type, id, nonEmpty(code), nonEmpty(period), nonEmpty(encounter), nonEmpty(patient));
    }

    private static Optional<String> nonEmpty(String value) {
        return Optional.of(value).filter(text -> !text.isEmpty());
    }
}
