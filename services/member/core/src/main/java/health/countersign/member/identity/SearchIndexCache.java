package health.countersign.member.identity;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.domain.CardId;
import health.countersign.domain.ChangeId;
import health.countersign.member.runtime.StoreExecutor;
import health.countersign.store.entry.SearchIndexEntry;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Holds the search index entries of pending changes until their commit. Worker threads compute the entries while a
 * change awaits approval, so that the store's single writer thread only has to insert them. Thread-safe.
 */
public final class SearchIndexCache {
    /** For a smaller change, handing the work to another thread costs as much as the work itself. */
    public static final int MIN_ENTRIES = 8;

    /** The maximum total length of the cached strings, which is enough for about 10,000 resources. */
    static final int MAX_LENGTH = 8_000_000;

    private final Map<ChangeId, List<SearchIndexEntry>> changes = new LinkedHashMap<>();
    private long length;

    /**
     * Starts to compute the index entries of a large change on a worker thread. If that fails or takes too long, the
     * writer thread computes them at the commit.
     */
    public void prepareInBackground(StoreExecutor store, CardId card, ChangeId change, List<JsonNode> resources) {
        if (resources.size() >= MIN_ENTRIES) {
            store.compute(() -> {
                prepare(card, change, resources);
                return null;
            });
        }
    }

    /** Computes and caches the index entries of a change's resources. Evicts the oldest changes if necessary. */
    void prepare(CardId card, ChangeId change, List<JsonNode> resources) {
        put(
                change,
                resources.stream()
                        .map(resource -> SearchIndexEntry.of(
                                card,
                                resource.path("resourceType").asText(),
                                resource.path("id").asText(),
                                resource))
                        .toList());
    }

    private synchronized void put(ChangeId change, List<SearchIndexEntry> entries) {
        if (changes.putIfAbsent(change, entries) == null) {
            length += length(entries);
        }
        Iterator<List<SearchIndexEntry>> oldest = changes.values().iterator();
        while (length > MAX_LENGTH) {
            length -= length(oldest.next());
            oldest.remove();
        }
    }

    /** Removes and returns the index entries of a change, in the order of its resources. */
    public synchronized Optional<List<SearchIndexEntry>> take(ChangeId change) {
        Optional<List<SearchIndexEntry>> entries = Optional.ofNullable(changes.remove(change));
        length -= entries.map(SearchIndexCache::length).orElse(0L);
        return entries;
    }

    private static long length(List<SearchIndexEntry> entries) {
        return entries.stream().mapToLong(SearchIndexEntry::length).sum();
    }
}
