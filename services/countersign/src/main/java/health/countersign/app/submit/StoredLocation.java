package health.countersign.app.submit;

import health.countersign.domain.CardId;
import health.countersign.fhir.value.FhirReference;
import health.countersign.store.entry.FhirIdAndSearchIndex;
import java.util.Optional;

/**
 * The location at which a submitted entry was stored.
 *
 * @param id the entry's id on the card
 */
record StoredLocation(CardId card, String type, String id) {
    /**
     * Determines where an entry was stored, based on the FHIR server's response.
     *
     * @param name the {@code Type/id} that the server returned. Normally this id is the entry's id on its card. If
     *     another entry already has that id, the server returns a derived, globally unique id instead.
     * @param sent the entry's id in the input file
     */
    static StoredLocation of(CardId card, String type, String name, String sent) {
        String id = name.substring(type.length() + 1);
        boolean derivedFromSent = id.equals(FhirIdAndSearchIndex.globalId(card, type, sent));
        return new StoredLocation(card, type, derivedFromSent ? sent : id);
    }

    /**
     * Returns a FHIR reference to this entry. A reference to a Patient always uses a globally unique id, so that any
     * server can determine the patient's card.
     *
     * @param other the card that holds the referencing resource
     */
    String referenceFrom(Optional<CardId> other) {
        // A UUID could also be the id of another patient, of a copy on a card, or in another member's directory.
        boolean local = !card.isDirectory()
                && !type.equals("Patient")
                && (other.equals(Optional.of(card)) || FhirReference.isUuid(id));
        return local ? type + "/" + id : globalReference();
    }

    /** Returns a reference that identifies this entry on every server, even if another entry has the same id. */
    String globalReference() {
        return type + "/" + (FhirReference.isGlobalId(id) ? id : FhirIdAndSearchIndex.globalId(card, type, id));
    }
}
