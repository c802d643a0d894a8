package health.countersign.member.label;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.fhir.value.OriginalLinks;
import java.util.Set;
import java.util.regex.Pattern;

/** The meaning that a reference from one entry to another has for labels. */
enum LinkKind {
    /** The target is the message or document from which the source was imported. */
    ORIGINAL,
    /** The source repeats the target's content, or carries out the target's order. */
    RESTATEMENT,
    /** The source is a report or a panel, and the target is one of its results. */
    RESULT,
    /** The source is a Provenance of the target. */
    PROVENANCE,
    /** The source is a prescription or a similar entry, and the target is its drug. */
    DRUG,
    /** The source only lists the target, and does not depend on its content. */
    LISTING,
    /** Any other reference. */
    USE;

    private static final Pattern ARRAY_INDEX = Pattern.compile("/\\d+(?=/|$)");
    private static final Pattern SECTION_ENTRY = Pattern.compile("Composition(/section)+/entry");

    private static final Set<String> RESTATING_ELEMENTS = Set.of(
            "MedicationDispense/authorizingPrescription",
            "MedicationAdministration/request",
            "MedicationStatement/basedOn",
            "Observation/basedOn",
            "DiagnosticReport/basedOn",
            "Procedure/basedOn",
            "ImagingStudy/basedOn",
            "Specimen/request",
            "Media/basedOn",
            "Media/partOf",
            "DetectedIssue/implicated",
            "DetectedIssue/evidence/detail");

    /** Classifies the reference at a JSON pointer of a resource. */
    static LinkKind of(JsonNode resource, String pointer) {
        String element = resource.path("resourceType").asText()
                + ARRAY_INDEX.matcher(pointer).replaceAll("");
        if (element.endsWith("/valueReference")) {
            return ofExtension(resource.at(pointer.substring(0, pointer.lastIndexOf('/')) + "/url")
                    .asText());
        }
        if (RESTATING_ELEMENTS.contains(element)
                || SECTION_ENTRY.matcher(element).matches()) {
            return RESTATEMENT;
        }
        return switch (element) {
            case "DocumentReference/context/related" -> OriginalLinks.isOriginal(resource) ? RESTATEMENT : USE;
            case "DiagnosticReport/result", "Observation/hasMember" -> RESULT;
            case "Provenance/target" -> PROVENANCE;
            case "List/entry/item" -> LISTING;
            default -> element.endsWith("/medicationReference") ? DRUG : USE;
        };
    }

    private static LinkKind ofExtension(String url) {
        return switch (url) {
            case OriginalLinks.SOURCE_DOCUMENT -> ORIGINAL;
            case OriginalLinks.DERIVED_ENTRY -> RESTATEMENT;
            default -> USE;
        };
    }

    /** Returns whether the source is incomplete for a reader who cannot read the target. */
    boolean needsTarget() {
        return this == USE || this == RESULT || this == DRUG;
    }
}
