package health.countersign.rules.resource;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.fhir.value.FoundReference;
import java.util.Set;
import java.util.stream.Stream;

/** Defines which resources a provider directory may hold. All members read it, so it must hold no patient data. */
public final class DirectoryContentPolicy {
    /** The only directory type that is medical data when it is on a patient's card. */
    public static final String MEDICATION = "Medication";

    private static final Set<String> TYPES = Set.of(
            "Practitioner",
            "PractitionerRole",
            "Organization",
            "Location",
            "HealthcareService",
            "Endpoint",
            MEDICATION);

    private DirectoryContentPolicy() {}

    /** Returns whether a directory holds resources of this type. */
    public static boolean allowsType(String type) {
        return TYPES.contains(type);
    }

    /**
     * Returns whether a directory may hold a resource. The resource must not be labeled restricted, and must neither
     * contain nor refer to a type that can describe a patient.
     */
    public static boolean allows(JsonNode resource) {
        Stream<String> contained = resource.findValuesAsText("resourceType").stream();
        Stream<String> referenced = FoundReference.in(resource).flatMap(found -> found.reference().type().stream());
        return allowsType(resource.path("resourceType").asText())
                && SecurityLabels.of(resource).isEmpty()
                && Stream.concat(contained, referenced).noneMatch(DirectoryContentPolicy::canDescribePatient);
    }

    private static boolean canDescribePatient(String type) {
        return !allowsType(type) && !type.equals("Substance");
    }
}
