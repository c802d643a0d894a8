package health.countersign.app.proof;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.domain.Bytes;
import health.countersign.domain.CardId;
import health.countersign.domain.ChangeId;
import health.countersign.fhir.value.FhirReference;
import health.countersign.fhir.value.LogicalReference;
import health.countersign.store.entry.FhirIdAndSearchIndex;
import java.util.Optional;

/**
 * One version of a FHIR resource, as its author signed it.
 *
 * @param id the resource's id on its card
 */
record SignedEntry(CardId card, ChangeId change, String type, String id, Bytes body) {
    static final String PATIENT = "Patient";

    /** Returns the id that identifies the resource on every organization's server. */
    String globalId() {
        return FhirIdAndSearchIndex.globalId(card, type, id);
    }

    JsonNode resource() {
        return ExactJsonParser.parse(body.array());
    }

    /** Returns whether a reference in a signed entry of the given card identifies this entry. */
    boolean isTargetOf(String text, CardId fromCard) {
        FhirReference reference = FhirReference.of(text);
        boolean sameCard = card.equals(fromCard);
        boolean sameType = reference.type().equals(Optional.of(type));
        return switch (reference.kind()) {
            case LOCAL ->
                reference.refersTo(type, id)
                        ? sameCard || reference.mayReferToAnotherCard()
                        : sameType && reference.id().equals(globalId());
            case CONDITIONAL ->
                sameCard
                        && sameType
                        && LogicalReference.identifier(text)
                                .filter(this::hasIdentifier)
                                .isPresent();
            case EXTERNAL ->
                sameCard
                        && type.equals(PATIENT)
                        && FhirReference.patientIdInUrl(text).equals(Optional.of(id));
            case FRAGMENT -> false;
        };
    }

    private boolean hasIdentifier(ObjectNode searched) {
        return BundleEntry.elements(resource().path("identifier"))
                .anyMatch(identifier -> searched.propertyStream()
                        .allMatch(field -> field.getValue().equals(identifier.get(field.getKey()))));
    }
}
