package health.countersign.member.importgap;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.chart.reading.ReadingContext;
import health.countersign.chart.reading.ResourceReader;
import health.countersign.domain.Digest;
import health.countersign.domain.Section;
import health.countersign.rules.resource.DirectoryContentPolicy;
import health.countersign.rules.resource.FhirJsonCodec;
import health.countersign.rules.resource.ResourceSectionTable;
import health.countersign.rules.resource.SecurityLabels;
import health.countersign.store.entry.ImportGap;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Creates the {@link ImportGap} for a FHIR resource, or for a part of a gateway message, that was not stored. */
public final class ImportGapFactory {
    /** The error codes for erased data. Such data must leave no trace on a card. */
    public static final Set<String> ERASED_CODES = Set.of("patient-erased", "entry-erased");

    private static final ReadingContext TITLE_CONTEXT =
            new ReadingContext(Instant.EPOCH, ZoneOffset.UTC, MissingNode.getInstance(), reference -> Optional.empty());

    private ImportGapFactory() {}

    /**
     * Returns the gap for a resource, or empty if the resource is not clinical. The gap of a restricted resource has
     * neither a type nor a title.
     *
     * @param fullUrl the resource's URL in its Bundle, or an empty string
     */
    public static Optional<ImportGap> ofResource(JsonNode resource, String fullUrl) {
        String type = resource.path("resourceType").asText();
        if (!resource.isObject() || !isClinical(type, resource)) {
            return Optional.empty();
        }
        // A correction often changes only the reference to the patient, and may come with a new id.
        ObjectNode content = ((ObjectNode) resource.deepCopy()).remove(List.of("id", "meta", "subject", "patient"));
        Digest origin = Digest.of(FhirJsonCodec.bytes(content));
        String name = resource.path("id").asText();
        name = name.isEmpty()
                ? fullUrl.substring(Math.max(fullUrl.lastIndexOf('/'), fullUrl.lastIndexOf(':')) + 1)
                : name;
        Digest id = name.isEmpty() ? origin : hash(type + "/" + name);
        if (mayBeRestricted(resource)) {
            return Optional.of(new ImportGap(id, origin, "", "", true));
        }
        String title = ResourceReader.read(resource, TITLE_CONTEXT).title();
        String typeName = ResourceReader.typeName(resource);
        return Optional.of(
                new ImportGap(id, origin, type, title.equals(typeName) ? title : typeName + ": " + title, false));
    }

    /** Returns a copy of a gap for the card of the only Patient that was sent together with the gap's resource. */
    public static ImportGap withUnknownPatient(ImportGap gap) {
        return gap.title().isEmpty()
                ? gap
                : gap.withTitle(gap.title() + " (sent with this patient's data, but its own patient is unknown)");
    }

    /** Returns the gap for a part of a gateway message. The gateway does not know whether that part is restricted. */
    public static ImportGap ofMessage(String message, String type, String title) {
        return new ImportGap(hash(message + " " + type + " " + title), originOf(message), type, title, true);
    }

    /** Returns the origin of all gaps of a gateway message. */
    public static Digest originOf(String message) {
        return hash("message " + message);
    }

    private static boolean isClinical(String type, JsonNode resource) {
        if (!ResourceSectionTable.r4().supports(type)) {
            return resource.has("subject") || resource.has("patient");
        }
        Section section = ResourceSectionTable.r4().sectionOf(type);
        return (section == Section.MEDICAL || section == Section.CONSENT)
                && !type.equals("Provenance")
                && !DirectoryContentPolicy.allowsType(type);
    }

    /** A refused resource can be malformed, so a label applies wherever it is, and so does a malformed list. */
    private static boolean mayBeRestricted(JsonNode resource) {
        return Stream.of("security", "securityLabel")
                .flatMap(field -> resource.findValues(field).stream())
                .anyMatch(labels -> !labels.isArray()
                        || SecurityLabels.highest(labels.findParents("code").stream())
                                .isPresent());
    }

    private static Digest hash(String text) {
        return Digest.of(text.getBytes(UTF_8));
    }
}
