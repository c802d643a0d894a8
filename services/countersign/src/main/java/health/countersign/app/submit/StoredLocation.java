package health.countersign.app.submit;

import health.countersign.domain.CardId;
import health.countersign.fhir.value.FhirReference;
import health.countersign.store.entry.ResourceIndex;
import java.util.Optional;

/**
 * The location at which a submitted entry was stored.
 *
 * @param id the entry's id on the card
 */
record StoredLocation(CardId card, String type, String id) {
    /**
     * Returns the location of an entry from the response of the organization that wrote it.
     *
     * @param name the type and id under which that organization's FHIR server knows the entry; this is the id on the
     *     card, unless another entry already used it
     * @param sent the id in the file
     */
    static StoredLocation of(CardId card, String type, String name, String sent) {
        String id = name.substring(type.length() + 1);
        boolean derivedFromSent = id.equals(ResourceIndex.globalId(card, type, sent));
        return new StoredLocation(card, type, derivedFromSent ? sent : id);
    }

    /**
     * Returns the reference to use for this entry on the given card. A Patient always gets its global id, from which
     * every service can determine the card.
     */
    String referenceFrom(Optional<CardId> other) {
        boolean local =
                (other.equals(Optional.of(card)) && !type.equals("Patient")) || FhirReference.isGloballyUnique(id);
        return type + "/" + (local ? id : ResourceIndex.globalId(card, type, id));
    }
}
