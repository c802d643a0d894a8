package health.countersign.member.card;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.domain.BoundedMap;
import health.countersign.domain.ChangeId;
import health.countersign.rules.CardEntry;
import health.countersign.rules.resource.FhirJsonCodec;
import health.countersign.store.entry.EntryTable.EntryVersion;
import health.countersign.store.entry.EntryTable.VersionLocation;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * LRU cache of parsed entries, and of the hashes of their lookup keys. It is not thread-safe: only the store's writer
 * thread uses it.
 */
public final class ParsedEntryCache {
    private record CacheKey(ChangeId change, int index) {}

    private static final int MAX_ENTRIES = 1_000;
    /** The hashes of one entry take about 300 bytes, so the cache can hold all claims of the largest records. */
    private static final int MAX_KEY_SETS = 30_000;

    private final Map<CacheKey, CardEntry> parsed = BoundedMap.lru(MAX_ENTRIES);
    private final Map<CacheKey, int[]> keyHashes = BoundedMap.lru(MAX_KEY_SETS);

    CardEntry entry(EntryVersion entryVersion) {
        return parsed.computeIfAbsent(
                new CacheKey(entryVersion.change(), entryVersion.position()), key -> parse(entryVersion));
    }

    /**
     * Returns the hash codes of the {@link CardEntry#lookupKeys} of a version.
     *
     * @param loader reads the version on a cache miss
     */
    int[] keyHashes(VersionLocation version, Supplier<EntryVersion> loader) {
        return keyHashes.computeIfAbsent(
                new CacheKey(version.change(), version.position()),
                key -> parse(loader.get()).lookupKeys().stream()
                        .mapToInt(String::hashCode)
                        .toArray());
    }

    private static CardEntry parse(EntryVersion entryVersion) {
        JsonNode resource = FhirJsonCodec.read(entryVersion.body());
        return new CardEntry(
                entryVersion.type(),
                entryVersion.id(),
                resource,
                entryVersion.section(),
                Optional.of(entryVersion.change()));
    }
}
