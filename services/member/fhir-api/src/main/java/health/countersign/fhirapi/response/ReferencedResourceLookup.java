package health.countersign.fhirapi.response;

import health.countersign.domain.CardId;
import health.countersign.fhir.search.Criterion;
import health.countersign.fhir.value.FhirReference;
import health.countersign.fhir.value.LogicalReference;
import health.countersign.store.entry.CardResourceStreams;
import health.countersign.store.entry.CurrentResourceVersion;
import health.countersign.store.entry.ResourceRepository;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** Resolves the FHIR references in one card's entries to stored resources, and caches the results. */
public final class ReferencedResourceLookup {

    private final ResourceRepository resources;
    private final CardId card;
    private final Map<String, Optional<CurrentResourceVersion>> found = new HashMap<>();

    public ReferencedResourceLookup(ResourceRepository resources, CardId card) {
        this.resources = resources;
        this.card = card;
    }

    /**
     * Returns the entry that a reference points to. The entry is usually on this card. An entry on another card is
     * found only if the reference uses the entry's consortium-wide id.
     */
    public Optional<CurrentResourceVersion> find(String text) {
        Optional<CurrentResourceVersion> cached = found.get(text);
        if (cached == null) {
            cached = search(text);
            found.put(text, cached);
        }
        return cached;
    }

    private Optional<CurrentResourceVersion> search(String text) {
        FhirReference reference = FhirReference.of(text);
        return switch (reference.kind()) {
            case LOCAL ->
                resources
                        .onCard(card, reference.type(), reference.id())
                        .or(() -> reference.mayReferToAnotherCard()
                                ? resources.find(reference.type().orElseThrow(), reference.id())
                                : Optional.empty());
            case CONDITIONAL ->
                LogicalReference.searchedToken(text).flatMap(value -> byIdentifier(reference.type(), value));
            // An absolute Patient URL resolves to the Patient on this card that has the same id. This is safe: by
            // approving the entry, the other organizations confirmed that the URL refers to this card's patient.
            case EXTERNAL ->
                FhirReference.patientIdInUrl(text).flatMap(id -> resources.onCard(card, Optional.of("Patient"), id));
            case FRAGMENT -> Optional.empty();
        };
    }

    private Optional<CurrentResourceVersion> byIdentifier(Optional<String> type, String value) {
        return type.flatMap(resourceType -> Criterion.of(
                        resourceType, "identifier", value.replace("\\", "\\\\").replace(",", "\\,"))
                .flatMap(criterion -> new CardResourceStreams(resources.session())
                        .ofType(card, resourceType)
                        .filter(resource -> criterion.matches(resource.search()))
                        .findFirst()));
    }

    /**
     * Returns whether an unresolved reference would lead clients to the wrong resource. The reference has no target on
     * this card. It is misleading if another card has a resource with the referenced type and id.
     */
    boolean isMisleading(FhirReference reference) {
        return reference
                .type()
                .filter(type -> resources.find(type, reference.id()).isPresent())
                .isPresent();
    }
}
