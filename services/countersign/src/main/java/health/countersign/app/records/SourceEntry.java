package health.countersign.app.records;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.domain.Bytes;
import health.countersign.fhir.value.FoundReference;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * One FHIR resource as it appears in an input file.
 *
 * @param position the resource's zero-based position in the file
 * @param fullUrl its fullUrl in the bundle, or {@code ""} if it has none
 * @param bundle a number that the entries of one Bundle in the file share, or {@link #NO_BUNDLE}
 * @param searches the search URLs that match the resource, such as {@code Patient?identifier=system|value}. For a
 *     Patient, they include a search by id and birth date.
 * @param references the distinct references that the resource contains
 * @param subjects the references to the resource's patient, including references by identifier
 * @param body the bytes of the resource as they appear in the file
 */
public record SourceEntry(
        String file,
        int position,
        String fullUrl,
        int bundle,
        String type,
        String id,
        List<String> searches,
        Set<String> references,
        Set<String> subjects,
        Bytes body) {
    /** The value of {@link #bundle} for a resource outside any Bundle. */
    public static final int NO_BUNDLE = -1;

    private static final List<String> SUBJECT_FIELDS = List.of("subject", "patient", "beneficiary", "for");
    private static final Pattern UUID =
            Pattern.compile("[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}");

    static SourceEntry of(String file, int position, String fullUrl, int bundle, JsonNode resource, byte[] body) {
        String type = resource.path("resourceType").asText("");
        Set<String> references = new LinkedHashSet<>();
        FoundReference.in(resource)
                .map(found -> resource.at(found.pointer() + "/reference").asText())
                .filter(text -> !text.startsWith("#"))
                .forEach(references::add);
        return new SourceEntry(
                file,
                position,
                fullUrl,
                bundle,
                type,
                resource.path("id").asText(""),
                Stream.concat(searches(type, resource.path("identifier")), birthDateSearch(type, resource))
                        .toList(),
                references,
                subjects(resource),
                Bytes.of(body));
    }

    private static Set<String> subjects(JsonNode resource) {
        Set<String> subjects = new LinkedHashSet<>();
        for (String field : SUBJECT_FIELDS) {
            for (JsonNode subject : list(resource.path(field))) {
                String text = subject.path("reference").asText("");
                if (!text.isEmpty() && !text.startsWith("#")) {
                    subjects.add(text);
                }
                searches("Patient", subject.path("identifier")).forEach(subjects::add);
                list(resource.path("contained")).stream()
                        .filter(contained ->
                                text.equals("#" + contained.path("id").asText()))
                        .flatMap(contained -> searches("Patient", contained.path("identifier")))
                        .forEach(subjects::add);
            }
        }
        return subjects;
    }

    private static Stream<String> searches(String type, JsonNode identifiers) {
        return list(identifiers).stream()
                .filter(identifier -> identifier.path("value").isTextual())
                .map(identifier -> "%s?identifier=%s|%s"
                        .formatted(
                                type,
                                identifier.path("system").asText(""),
                                identifier.path("value").asText()));
    }

    private static Stream<String> birthDateSearch(String type, JsonNode resource) {
        return type.equals("Patient") && resource.has("id") && resource.has("birthDate")
                ? Stream.of("Patient?_id=%s&birthdate=%s"
                        .formatted(
                                resource.path("id").asText(),
                                resource.path("birthDate").asText()))
                : Stream.empty();
    }

    private static Collection<JsonNode> list(JsonNode node) {
        return node.isArray() ? node.valueStream().toList() : node.isObject() ? List.of(node) : List.of();
    }

    /** Returns a copy with the given fullUrl. */
    public SourceEntry withFullUrl(String url) {
        return new SourceEntry(file, position, url, bundle, type, id, searches, references, subjects, body);
    }

    /** Returns a copy with the given body. */
    public SourceEntry withBody(Bytes bytes) {
        return new SourceEntry(file, position, fullUrl, bundle, type, id, searches, references, subjects, bytes);
    }

    public static boolean isUuid(String id) {
        return UUID.matcher(id).matches();
    }

    /** Returns whether the resource is outside any Bundle. */
    public boolean standalone() {
        return bundle == NO_BUNDLE;
    }

    /** Returns whether both entries are in one Bundle of one file. */
    public boolean sharesBundleWith(SourceEntry other) {
        return !standalone() && bundle == other.bundle && file.equals(other.file);
    }

    public boolean isMedication() {
        return type.equals("Medication");
    }

    public boolean isPatient() {
        return type.equals("Patient");
    }

    /** Returns the entry's relative reference, such as {@code Observation/123}. */
    public String name() {
        return id.isEmpty() ? type : type + "/" + id;
    }

    /** Describes the entry for the user, such as {@code Observation/123 in results.json}. */
    public String location() {
        return name() + " in " + file;
    }

    /**
     * Describes the entry by its position in its file, such as {@code entry 2 of results.json, Observation/123}. This
     * also identifies an entry that has no id.
     */
    public String describePosition() {
        return "entry %d of %s, %s".formatted(position + 1, file, name());
    }
}
