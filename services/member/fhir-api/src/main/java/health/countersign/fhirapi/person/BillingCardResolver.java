package health.countersign.fhirapi.person;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.domain.CardId;
import health.countersign.domain.Section;
import health.countersign.fhir.value.FhirReference;
import health.countersign.fhir.value.FieldPath;
import health.countersign.fhir.value.FoundReference;
import health.countersign.rules.resource.ResourceSectionTable;
import health.countersign.store.entry.CurrentResourceVersion;
import health.countersign.store.entry.LinkedCardFinder;
import health.countersign.store.entry.ResourceRepository;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Chooses the card for a billing resource when a patient has several linked cards. A claim goes on the card that has
 * the billed treatment. A claim response or payment goes on the card of its claim.
 *
 * <p>This choice has two benefits. All claims for one treatment are on the same card, where double billing can be
 * detected. Also, no resource has to move if the cards are later unlinked.
 */
final class BillingCardResolver {
    private static final Set<Section> BILLING_SECTIONS = Set.of(Section.BILLING, Section.INSURANCE);
    private static final String CLAIM = "Claim";
    /**
     * The names of the FHIR fields that can reference a Claim by identifier. Such a field can be at the top level of a
     * resource or inside {@code PaymentReconciliation.detail}.
     */
    private static final List<String> CLAIM_FIELDS = List.of("claim", "request");

    private final ResourceRepository resources;
    private final LinkedCardFinder joined;
    private final Map<CardId, Set<CardId>> linkedCards = new HashMap<>();
    private final Function<FhirReference, Optional<CardId>> find;

    /**
     * Creates a resolver.
     *
     * @param find returns the card that holds a referenced entry
     */
    BillingCardResolver(ResourceRepository resources, Function<FhirReference, Optional<CardId>> find) {
        this.resources = resources;
        this.joined = new LinkedCardFinder(resources);
        this.find = find;
    }

    /**
     * Chooses which of a patient's linked cards stores a resource. A billing resource goes to the card of the claim or
     * clinical entry that it references.
     *
     * @param card one of the patient's cards; it is returned in all other cases
     */
    CardId card(JsonNode resource, CardId card) {
        String type = resource.path("resourceType").asText();
        if (!ResourceSectionTable.r4().supports(type)
                || !BILLING_SECTIONS.contains(ResourceSectionTable.r4().sectionOf(type))) {
            return card;
        }
        Set<CardId> cards = linkedCards.computeIfAbsent(card, joined::of);
        return cards.size() == 1
                ? card
                : targets(resource).filter(cards::contains).findFirst().orElse(card);
    }

    /**
     * Returns the cards of the claims that a resource references, followed by the cards of the clinical entries that it
     * references.
     */
    private Stream<CardId> targets(JsonNode resource) {
        return Stream.concat(claims(resource), referencedCards(resource, BillingCardResolver::isCare));
    }

    /** Returns the cards of the claims that a resource references, directly or by identifier. */
    Stream<CardId> claims(JsonNode resource) {
        Stream<CardId> byIdentifier = Stream.concat(Stream.of(resource), FieldPath.each(resource.path("detail")))
                .flatMap(part ->
                        CLAIM_FIELDS.stream().map(field -> part.path(field).path("identifier")))
                .flatMap(SubjectCardFinder::identifiers)
                .flatMap(identifier -> resources.findByIdentifier(CLAIM, identifier).stream())
                .map(CurrentResourceVersion::card);
        return Stream.concat(referencedCards(resource, CLAIM::equals), byIdentifier);
    }

    private Stream<CardId> referencedCards(JsonNode resource, Predicate<String> type) {
        return FoundReference.in(resource)
                .map(FoundReference::reference)
                .filter(reference -> reference.type().filter(type).isPresent())
                .flatMap(reference -> find.apply(reference).stream());
    }

    private static boolean isCare(String type) {
        return ResourceSectionTable.r4().supports(type)
                && ResourceSectionTable.r4().sectionOf(type) == Section.MEDICAL;
    }
}
