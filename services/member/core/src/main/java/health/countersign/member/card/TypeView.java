package health.countersign.member.card;

import health.countersign.domain.ChangeId;
import health.countersign.rules.CardEntry;
import health.countersign.store.entry.CardScanPolicy;
import health.countersign.store.entry.EntryTable;
import health.countersign.store.entry.EntryTable.EntryVersion;
import health.countersign.store.entry.EntryTable.VersionLocation;
import health.countersign.store.entry.FhirIdAndSearchIndex;
import health.countersign.store.entry.LookupKeyIndex;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The entries of one type in a {@link StoredCardView}: the committed versions, with the undecided ones on top of them.
 * The cost of its lookups depends on their number, and not on the size of the card.
 */
final class TypeView {
    private final EntryTable entries;
    private final LookupKeyIndex storedKeys;
    private final ParsedEntryCache resources;
    private final String type;
    private final Set<ChangeId> dependencies;
    private final List<VersionLocation> proposed;
    private final CardScanPolicy scans;

    /** Caches the lookups, because many review rules repeat them. */
    private final Map<Set<String>, List<CardEntry>> results = new HashMap<>();

    /** The index of all entries, once the card has turned out to be small for the number of lookups. */
    private EntryKeyIndex all;

    /** The entries that have an undecided version, loaded on first use. */
    private Undecided undecided;

    private Map<String, String> proposedByGlobalId;

    /**
     * The entries that have an undecided version.
     *
     * @param newIds the ids of those that have no committed version
     */
    private record Undecided(Set<String> ids, Set<String> newIds, EntryKeyIndex index) {}

    /**
     * Creates a view.
     *
     * @param dependencies the changes whose versions are preferred to later ones
     * @param proposed the undecided versions of the type, oldest first
     */
    TypeView(
            LookupKeyIndex storedKeys,
            ParsedEntryCache resources,
            String type,
            Set<ChangeId> dependencies,
            List<EntryVersion> proposed) {
        this.entries = new EntryTable(storedKeys.session());
        this.storedKeys = storedKeys;
        this.resources = resources;
        this.type = type;
        this.dependencies = dependencies;
        this.proposed = proposed.stream().map(TypeView::locate).toList();
        this.scans = new CardScanPolicy(storedKeys.session(), storedKeys.card(), type);
    }

    /** Reads all entries. */
    List<CardEntry> readAll() {
        return locateAll().stream()
                .map(version -> resources.entry(load(version)))
                .toList();
    }

    /** Returns the entries that have one of the lookup keys: those with a committed version by id, then the others. */
    Stream<CardEntry> find(Set<String> keys) {
        return results.computeIfAbsent(Set.copyOf(keys), key -> search(keys).toList()).stream();
    }

    private Stream<CardEntry> search(Set<String> keys) {
        if (all == null && (!LookupKeyIndex.covers(type, keys) || scans.shouldScan())) {
            all = new EntryKeyIndex(locateAll(), resources, this::load);
        }
        if (all != null) {
            return all.find(keys);
        }
        Undecided changed = undecided();
        Map<Boolean, List<CardEntry>> byNew = changed.index()
                .find(keys)
                .collect(Collectors.partitioningBy(entry -> changed.newIds().contains(entry.id())));
        Stream<CardEntry> committed = storedKeys.find(type, keys).stream()
                .filter(version -> !changed.ids().contains(version.id()))
                .map(resources::entry)
                .filter(entry -> entry.hasAnyKey(keys));
        return Stream.concat(
                Stream.concat(committed, byNew.get(false).stream()).sorted(Comparator.comparing(CardEntry::id)),
                byNew.get(true).stream());
    }

    /** Returns the id on the card of the entry that has a global id. */
    Optional<String> findId(String globalId) {
        if (proposedByGlobalId == null) {
            proposedByGlobalId = new HashMap<>();
            proposed.forEach(version -> proposedByGlobalId.put(
                    FhirIdAndSearchIndex.globalId(storedKeys.card(), type, version.id()), version.id()));
        }
        return Optional.ofNullable(proposedByGlobalId.get(globalId)).or(() -> storedKeys.findId(type, globalId));
    }

    private Undecided undecided() {
        if (undecided == null) {
            Set<String> ids = proposed.stream().map(VersionLocation::id).collect(Collectors.toSet());
            List<VersionLocation> committed = entries.currentLocations(storedKeys.card(), type, List.copyOf(ids));
            Set<String> newIds = new HashSet<>(ids);
            committed.forEach(version -> newIds.remove(version.id()));
            undecided = new Undecided(ids, newIds, new EntryKeyIndex(applyProposed(committed), resources, this::load));
        }
        return undecided;
    }

    private List<VersionLocation> locateAll() {
        return applyProposed(entries.currentLocations(storedKeys.card(), type));
    }

    private List<VersionLocation> applyProposed(List<VersionLocation> committed) {
        Map<String, VersionLocation> latest = new LinkedHashMap<>();
        committed.forEach(version -> latest.put(version.id(), version));
        proposed.forEach(version -> latest.merge(
                version.id(), version, (older, newer) -> isDependency(older) && !isDependency(newer) ? older : newer));
        return List.copyOf(latest.values());
    }

    private boolean isDependency(VersionLocation version) {
        return dependencies.contains(version.change());
    }

    private static VersionLocation locate(EntryVersion version) {
        return new VersionLocation(version.id(), version.change(), version.position());
    }

    private EntryVersion load(VersionLocation version) {
        return entries.at(version.change(), version.position()).orElseThrow();
    }
}
