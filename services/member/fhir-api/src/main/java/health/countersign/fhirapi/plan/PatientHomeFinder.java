package health.countersign.fhirapi.plan;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.domain.CardId;
import health.countersign.rules.resource.HomeAddressDetector;
import health.countersign.store.entry.LinkedCardFinder;
import health.countersign.store.entry.ResourceRepository;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Recognizes the entries of a Bundle that are a patient's home, although they do not describe themselves as one. */
final class PatientHomeFinder {

    private static final Set<String> PERSON_TYPES = Set.of("Patient", "RelatedPerson");

    private final ResourceRepository resources;
    private final Set<String> visitedHomes = new HashSet<>();
    private final Set<String> addresses = new HashSet<>();
    private final Set<CardId> loadedCards = new HashSet<>();

    PatientHomeFinder(ResourceRepository resources, Collection<BundleCardResolver.Item> items) {
        this.resources = resources;
        for (BundleCardResolver.Item item : items) {
            JsonNode resource = item.sent().tree();
            if (item.sent().type().equals("Encounter")) {
                HomeAddressDetector.homesVisited(resource).forEach(visitedHomes::add);
            } else if (PERSON_TYPES.contains(item.sent().type())) {
                HomeAddressDetector.addressKeys(resource).forEach(addresses::add);
            }
        }
    }

    /**
     * Returns whether an entry is the place of a home visit, or has the address of a patient or of a related person.
     *
     * @param cards the cards of the patients whose entries use it
     */
    boolean isHome(BundleCardResolver.Item item, Set<CardId> cards) {
        if (HomeAddressDetector.isCareFacility(item.sent().tree())) {
            return false;
        }
        List<String> keys = HomeAddressDetector.addressKeys(item.sent().tree()).toList();
        if (!keys.isEmpty()) {
            cards.stream().filter(loadedCards::add).forEach(this::addAddresses);
        }
        // The location of a home visit can also be the agency's office.
        boolean isFacility = item.sent().tree().has("managingOrganization")
                || HomeAddressDetector.isClassOfPlaces(item.sent().tree());
        return (visitedHomes.contains(item.path()) && !isFacility)
                || keys.stream().anyMatch(addresses::contains);
    }

    private void addAddresses(CardId card) {
        for (CardId linked : new LinkedCardFinder(resources).of(card)) {
            PERSON_TYPES.stream()
                    .flatMap(type -> resources.ofCard(linked, type).stream())
                    .flatMap(person -> HomeAddressDetector.addressKeys(resources.tree(person)))
                    .forEach(addresses::add);
        }
    }
}
