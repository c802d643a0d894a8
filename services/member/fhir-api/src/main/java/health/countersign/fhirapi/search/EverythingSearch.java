package health.countersign.fhirapi.search;

import health.countersign.domain.CardId;
import health.countersign.fhir.value.FhirReference;
import health.countersign.fhirapi.search.ResourceSearch.Match;
import health.countersign.fhirapi.search.ResourceSearch.SearchResult;
import health.countersign.member.access.ResourceAccessPolicy;
import health.countersign.rules.resource.DirectoryContentPolicy;
import health.countersign.store.entry.CardResourceStreams;
import health.countersign.store.entry.CurrentResourceVersion;
import health.countersign.store.entry.DirectoryRepository;
import health.countersign.store.entry.ResourceRepository;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Finds one page of {@code $everything} in a single pass over a patient's cards. An instance serves one request. */
final class EverythingSearch {
    private final ResourceAccessPolicy access;
    private final OrganizationDataVisibility visibility;
    private final Set<String> types;
    private final long since;
    private final MatchPageCollector matches;
    private final Set<FhirReference> providers = new HashSet<>();
    private boolean hasChanges;

    /**
     * Prepares a search.
     *
     * @param types the requested resource types; empty for all types
     * @param since the earliest arrival time in epoch milliseconds
     */
    EverythingSearch(
            ResourceAccessPolicy access,
            OrganizationDataVisibility visibility,
            Set<String> types,
            long since,
            PageRequest page) {
        this.access = access;
        this.visibility = visibility;
        this.types = types;
        this.since = since;
        this.matches = new MatchPageCollector(Comparator.comparing(cursor -> String.join(" ", cursor.keys())), page);
    }

    /** Returns a page of all readable resources on the cards, Patients first, with the providers that they name. */
    SearchResult find(Set<CardId> cards) {
        DirectoryRepository directories = new DirectoryRepository(new ResourceRepository(access.session()));
        boolean needsProviders = (types.isEmpty() || types.stream().anyMatch(DirectoryContentPolicy::allowsType))
                && !directories.cards().isEmpty();
        cards.stream().filter(access::lists).forEach(card -> scan(card, needsProviders));
        directories
                .resolve(providers, entry -> access.allows(entry) && visibility.reads(entry.type()))
                .forEach(this::add);
        return matches.result();
    }

    private void scan(CardId card, boolean collectsProviders) {
        CardResourceStreams resources = new CardResourceStreams(access.session());
        if (!collectsProviders) {
            resources.all(card).filter(access::allows).forEach(this::addOwn);
            return;
        }
        resources
                .withBodies(card, Long.MIN_VALUE)
                .filter(each -> access.allows(each.resource()))
                .forEach(each -> {
                    addOwn(each.resource());
                    DirectoryRepository.providerReferences(each.body()).forEach(providers::add);
                });
    }

    private void addOwn(CurrentResourceVersion resource) {
        hasChanges |= resource.changed() >= since;
        add(resource);
    }

    private void add(CurrentResourceVersion resource) {
        // A new entry can name a provider that has not changed, and that the client has never received.
        boolean isNew = resource.changed() >= since || (hasChanges && resource.isInDirectory());
        if (isNew && (types.isEmpty() || types.contains(resource.type()))) {
            String rank = resource.type().equals("Patient") ? "0" : "1";
            matches.add(new Match(
                    resource, new Cursor(List.of(rank, resource.version().text()))));
        }
    }
}
