package health.countersign.fhirapi;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/** The resource profiles of US Core 6.1.0, which the CapabilityStatement lists if {@code fhir.us-core} is set. */
final class UsCoreProfiles {
    /** The canonical URL of the requirements for a US Core server. */
    static final String SERVER = "http://hl7.org/fhir/us/core/CapabilityStatement/us-core-server";

    private static final String URL = "http://hl7.org/fhir/us/core/StructureDefinition/%s|6.1.0";

    /** The types that have one profile, whose name is the type in lowercase. */
    private static final Set<String> WITH_ONE_PROFILE = Set.of(
            "AllergyIntolerance",
            "CarePlan",
            "CareTeam",
            "Coverage",
            "DocumentReference",
            "Encounter",
            "Goal",
            "Immunization",
            "Location",
            "Medication",
            "MedicationDispense",
            "MedicationRequest",
            "Organization",
            "Patient",
            "Practitioner",
            "PractitionerRole",
            "Procedure",
            "Provenance",
            "QuestionnaireResponse",
            "RelatedPerson",
            "ServiceRequest",
            "Specimen");

    private static final Map<String, List<String>> OTHERS = Map.of(
            "Condition",
            List.of("us-core-condition-encounter-diagnosis", "us-core-condition-problems-health-concerns"),
            "Device",
            List.of("us-core-implantable-device"),
            "DiagnosticReport",
            List.of("us-core-diagnosticreport-lab", "us-core-diagnosticreport-note"),
            "Observation",
            List.of(
                    "head-occipital-frontal-circumference-percentile",
                    "pediatric-bmi-for-age",
                    "pediatric-weight-for-height",
                    "us-core-blood-pressure",
                    "us-core-bmi",
                    "us-core-body-height",
                    "us-core-body-temperature",
                    "us-core-body-weight",
                    "us-core-head-circumference",
                    "us-core-heart-rate",
                    "us-core-observation-clinical-result",
                    "us-core-observation-lab",
                    "us-core-observation-occupation",
                    "us-core-observation-pregnancyintent",
                    "us-core-observation-pregnancystatus",
                    "us-core-observation-screening-assessment",
                    "us-core-observation-sexual-orientation",
                    "us-core-pulse-oximetry",
                    "us-core-respiratory-rate",
                    "us-core-simple-observation",
                    "us-core-smokingstatus",
                    "us-core-vital-signs"));

    private UsCoreProfiles() {}

    /** Returns the canonical URLs of the profiles of a resource type. */
    static List<String> of(String type) {
        List<String> names = WITH_ONE_PROFILE.contains(type)
                ? List.of("us-core-" + type.toLowerCase(Locale.ROOT))
                : OTHERS.getOrDefault(type, List.of());
        return names.stream().map(URL::formatted).toList();
    }
}
