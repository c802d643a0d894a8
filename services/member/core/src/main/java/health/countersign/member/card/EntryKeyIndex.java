package health.countersign.member.card;

import health.countersign.rules.CardEntry;
import health.countersign.store.entry.EntryTable.EntryVersion;
import health.countersign.store.entry.EntryTable.VersionLocation;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/** Finds the entries of one type by their lookup keys, and reads only the entries that it finds. */
final class EntryKeyIndex {
    private final List<VersionLocation> versions;
    private final ParsedEntryCache resources;
    private final Function<VersionLocation, EntryVersion> loader;
    private final Map<Integer, List<Integer>> indexesByHash = new HashMap<>();
    private final Map<Integer, CardEntry> loaded = new HashMap<>();

    EntryKeyIndex(
            List<VersionLocation> versions,
            ParsedEntryCache resources,
            Function<VersionLocation, EntryVersion> loader) {
        this.versions = versions;
        this.resources = resources;
        this.loader = loader;
        for (int index = 0; index < versions.size(); index++) {
            VersionLocation version = versions.get(index);
            for (int hash : resources.keyHashes(version, () -> loader.apply(version))) {
                indexesByHash.computeIfAbsent(hash, key -> new ArrayList<>(1)).add(index);
            }
        }
    }

    /** Returns the entries that have one of the keys, in their original order. */
    Stream<CardEntry> find(Set<String> keys) {
        return keys.stream()
                .flatMap(key -> indexesByHash.getOrDefault(key.hashCode(), List.of()).stream())
                .distinct()
                .sorted()
                .map(index -> loaded.computeIfAbsent(index, key -> resources.entry(loader.apply(versions.get(key)))))
                .filter(entry -> entry.hasAnyKey(keys));
    }
}
