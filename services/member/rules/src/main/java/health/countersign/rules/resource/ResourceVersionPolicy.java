package health.countersign.rules.resource;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.fhir.identity.PatientIdentityComparator;
import health.countersign.fhir.identity.PatientUpdatePolicy;
import health.countersign.fhir.value.FieldPath;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Decides whether two resources of one patient that have the same UUID or URL are versions of one entry. Some exporters
 * reuse these addresses, and a new version would hide the earlier resource. In doubt, both resources are kept.
 */
public final class ResourceVersionPolicy {
    private static final String TYPE = "resourceType";
    private static final String STATUS = "status";
    private static final String VERSION_ID = "/meta/versionId";
    private static final String LAST_UPDATED = "/meta/lastUpdated";
    private static final Set<String> EVENT_TYPES = Set.of(
            "Observation",
            "DiagnosticReport",
            "Procedure",
            "Immunization",
            "MedicationAdministration",
            "MedicationDispense",
            "Encounter");
    private static final Set<String> FINAL_STATUSES = Set.of("final", "completed", "finished");
    private static final Set<String> CORRECTED_STATUSES = Set.of("amended", "corrected");
    private static final List<String> STATUS_FIELDS = List.of(STATUS, "clinicalStatus", "verificationStatus");

    private ResourceVersionPolicy() {}

    /**
     * Returns whether a resource is a version of one that was sent earlier with the same address. It is, unless its
     * content shows a different fact and neither a shared identifier nor version metadata connects the two.
     *
     * @param placeholder whether the address is a {@code urn:uuid:} fullUrl. An exporter may have generated it for one
     *     Bundle, so it is weaker evidence than the id of a resource.
     */
    public static boolean isVersion(JsonNode earlier, JsonNode later, boolean placeholder) {
        if (bothDiffer(earlier, later, VERSION_ID)
                || (!placeholder && bothDiffer(earlier, later, LAST_UPDATED))
                || ResourceIdCollisionDetector.shareIdentifier(earlier, later)) {
            return true;
        }
        if (ResourceIdCollisionDetector.contradict(earlier, later)) {
            return false;
        }
        if (placeholder && !CORRECTED_STATUSES.contains(later.path(STATUS).asText())) {
            return !codesDiffer(earlier, later) && !areSeparateEvents(earlier, later);
        }
        // A correction changes the code, the time or the value. Two such changes at once show another fact.
        boolean sameValue = values(earlier).equals(values(later));
        return codesDiffer(earlier, later)
                ? sameValue && ResourceIdCollisionDetector.sameDay(earlier, later)
                : sameValue || !areSeparateEvents(earlier, later);
    }

    /** Returns whether a resource is a version of one that was sent earlier with the same plain id, such as 17. */
    public static boolean isVersionByPlainId(JsonNode earlier, JsonNode later) {
        return ResourceIdCollisionDetector.isLikelyMatch(earlier, later)
                && isVersion(earlier, later, /* placeholder= */ false);
    }

    /**
     * Returns whether two entries of one Bundle that have the same address describe one resource. A Bundle normally
     * lists a resource once, so any difference needs an explanation: version metadata, or a fact's new status.
     */
    public static boolean isVersionInOneBundle(JsonNode one, JsonNode other) {
        if (one.equals(other) || bothDiffer(one, other, VERSION_ID) || bothDiffer(one, other, LAST_UPDATED)) {
            return true;
        }
        if (DirectoryContentPolicy.allowsType(type(one)) && !type(one).equals(DirectoryContentPolicy.MEDICATION)) {
            return isVersion(one, other, /* placeholder= */ true);
        }
        return STATUS_FIELDS.stream().anyMatch(field -> !one.path(field).equals(other.path(field)))
                && !ResourceIdCollisionDetector.contradict(one, other)
                && !codesDiffer(one, other)
                && (ResourceIdCollisionDetector.sameStart(one, other)
                        || ResourceIdCollisionDetector.sameDay(one, other));
    }

    /** Returns whether two Patients that have the same address are one person. */
    public static boolean isSamePatient(JsonNode earlier, JsonNode later) {
        return PatientUpdatePolicy.isNextVersion(earlier, later)
                || PatientIdentityComparator.compare(earlier, later).isSame();
    }

    /**
     * Prepares a resource for comparison. If it names its drug by reference, returns a copy that has the drug's code.
     *
     * @param medications returns the Medication that a reference points to
     */
    public static JsonNode withDrug(JsonNode resource, Function<String, Optional<JsonNode>> medications) {
        String reference =
                resource.path("medicationReference").path("reference").asText("");
        if (reference.isEmpty()) {
            return resource;
        }
        Optional<JsonNode> medication = reference.startsWith("#")
                ? FieldPath.contained(resource, reference.substring(1))
                : medications.apply(reference);
        return medication
                .<JsonNode>map(found -> resource.<ObjectNode>deepCopy().set("medicationCodeableConcept", drug(found)))
                .orElse(resource);
    }

    private static JsonNode drug(JsonNode medication) {
        return medication.has("code")
                ? medication.get("code")
                : JsonNodeFactory.instance
                        .objectNode()
                        .put(
                                "text",
                                medication.findValues("itemCodeableConcept").toString());
    }

    private static boolean codesDiffer(JsonNode one, JsonNode other) {
        Set<String> codes = ResourceIdCollisionDetector.codes(one);
        Set<String> others = ResourceIdCollisionDetector.codes(other);
        if (codes.isEmpty() || others.isEmpty()) {
            return type(one).equals(DirectoryContentPolicy.MEDICATION)
                    && !drug(one).equals(drug(other));
        }
        return Collections.disjoint(codes, others);
    }

    /** A finished event does not move to another time without a status that reports the correction. */
    private static boolean areSeparateEvents(JsonNode one, JsonNode other) {
        return EVENT_TYPES.contains(type(one))
                && Stream.of(one, other)
                        .allMatch(event -> FINAL_STATUSES.contains(
                                        event.path(STATUS).asText())
                                && ResourceIdCollisionDetector.start(event).isPresent())
                && (!ResourceIdCollisionDetector.sameDay(one, other)
                        || ResourceIdCollisionDetector.startAtDifferentTimes(one, other));
    }

    /** Returns the {@code value[x]} elements of a result and of its components. */
    private static List<JsonNode> values(JsonNode resource) {
        return Stream.concat(Stream.of(resource), resource.path("component").valueStream())
                .flatMap(JsonNode::propertyStream)
                .filter(field -> field.getKey().startsWith("value"))
                .map(Map.Entry::getValue)
                .toList();
    }

    private static boolean bothDiffer(JsonNode one, JsonNode other, String pointer) {
        return one.at(pointer).isTextual()
                && other.at(pointer).isTextual()
                && !one.at(pointer).equals(other.at(pointer));
    }

    private static String type(JsonNode resource) {
        return resource.path(TYPE).asText();
    }
}
