package health.countersign.gateway.cda;

import static health.countersign.gateway.write.FhirJsonBuilder.concept;
import static health.countersign.gateway.write.FhirJsonBuilder.object;

import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.gateway.write.ListedEntryStatus;
import java.util.List;
import java.util.Optional;

/** Maps the narrative of a section without readable entries to one uncoded entry, so that no chart looks empty. */
record NarrativeSectionMapper(CdaTypeMapper types) {
    private static final String DOUBT = "The document has only this text and no coded entries.";

    /** Returns the entry, or empty if the narrative lists nothing or if FHIR has no uncoded entry of this kind. */
    Optional<ObjectNode> map(EntryKind kind, CdaElement section) {
        SectionNarrative narrative = types.narrative().of(section);
        String content = narrative.content();
        if (narrative.statesOnlyAbsence()) {
            return ListedEntryStatus.deniedCategory(object("code", object("text", content.replaceFirst("\\.$", ""))))
                    .filter(category -> kind == EntryKind.ALLERGY)
                    .map(category -> allergy(ConcernMapper.noKnownAllergy(category)));
        }
        ObjectNode text = object("text", EntryNames.shorten(content, CdaElement.MAX_TEXT_LENGTH));
        ObjectNode resource = switch (kind) {
            case ALLERGY -> unconfirmed(allergy(text));
            case PROBLEM -> unconfirmed(problem(text));
            case MEDICATION ->
                object(
                        "resourceType", "MedicationStatement",
                        "status", "unknown",
                        "medicationCodeableConcept", text);
            case DIRECTIVE -> PatientStatusMapper.directive(object()).set("valueString", text.path("text"));
            case DEVICE -> object("resourceType", "Device", "status", "unknown", "type", text);
            default -> object();
        };
        return content.isEmpty() || resource.isEmpty()
                ? Optional.empty()
                : Optional.of(EntryStatus.withDoubt(resource, DOUBT));
    }

    private static ObjectNode allergy(ObjectNode code) {
        return object(
                "resourceType",
                "AllergyIntolerance",
                "clinicalStatus",
                concept(CodeSystems.HL7 + "allergyintolerance-clinical", "active"),
                "code",
                code);
    }

    private static ObjectNode problem(ObjectNode code) {
        return object(
                "resourceType",
                "Condition",
                "clinicalStatus",
                concept(CodeSystems.HL7 + "condition-clinical", "active"),
                "category",
                List.of(concept(CodeSystems.HL7 + "condition-category", "problem-list-item")),
                "code",
                code);
    }

    private static ObjectNode unconfirmed(ObjectNode resource) {
        return resource.set("verificationStatus", EntryUpdates.verificationStatus(resource, "unconfirmed"));
    }
}
