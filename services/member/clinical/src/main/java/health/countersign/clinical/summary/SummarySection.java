package health.countersign.clinical.summary;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The sections of an International Patient Summary that this server fills, in document order. */
enum SummarySection {
    PROBLEMS("Problem list", "11450-4", "Condition"),
    ALLERGIES("Allergies and intolerances", "48765-2", "AllergyIntolerance"),
    MEDICATIONS("Medication summary", "10160-0", "MedicationRequest", "MedicationStatement"),
    IMMUNIZATIONS("Immunizations", "11369-6", "Immunization"),
    RESULTS("Results", "30954-2", "Observation"),
    PROCEDURES("History of procedures", "47519-4", "Procedure"),
    DEVICES("Medical devices", "46264-8", "DeviceUseStatement", "Device"),
    VITAL_SIGNS("Vital signs", "8716-3", "Observation"),
    ALERTS("Alerts", "104605-1", "Flag"),
    ADVANCE_DIRECTIVES("Advance directives", "42348-3", "Consent", "ServiceRequest");

    private final String title;
    private final String loinc;
    private final String types;

    SummarySection(String title, String loinc, String... types) {
        this.title = title;
        this.loinc = loinc;
        this.types = String.join(",", types);
    }

    String title() {
        return title;
    }

    String loinc() {
        return loinc;
    }

    /** Returns the resource types from which the section's entries are selected. */
    List<String> sourceTypes() {
        return List.of(types.split(","));
    }

    /** Returns the resource types from which any section's entries are selected. */
    static Set<String> allSourceTypes() {
        return Stream.of(values())
                .flatMap(section -> section.sourceTypes().stream())
                .collect(Collectors.toSet());
    }

    /**
     * Returns whether the IPS allows a resource of this type in {@code section.entry}. Other selected resources
     * appear in the narrative and in the Bundle.
     */
    static boolean allowsAsEntry(String type) {
        return !Set.of("Device", "ServiceRequest", "MedicationDispense").contains(type);
    }

    /** Returns whether a summary has this section even if it is empty. */
    boolean isRequired() {
        return this == PROBLEMS || this == ALLERGIES || this == MEDICATIONS;
    }
}
