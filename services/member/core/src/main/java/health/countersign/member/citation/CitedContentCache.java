package health.countersign.member.citation;

import health.countersign.domain.BoundedMap;
import health.countersign.domain.ChangeId;
import health.countersign.domain.Proposal;
import health.countersign.store.content.CitationProver;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Caches what citations need from a change: its header and the hashes of its content. A change is then parsed and
 * decrypted once, however many of its entries are cited. Both values are immutable, and take at most 300 kB together.
 * Thread-safe.
 */
public final class CitedContentCache {
    /** The capacity in changes. It is enough for a record of 30,000 entries that is cited in random order. */
    static final int MAX_CHANGES = 128;

    private final Map<ChangeId, Proposal> proposals = Collections.synchronizedMap(BoundedMap.lru(MAX_CHANGES));
    private final Map<ChangeId, CitationProver> provers = Collections.synchronizedMap(BoundedMap.lru(MAX_CHANGES));

    /**
     * Returns the signed header of a change.
     *
     * @param loader loads the header on a cache miss; only one load runs at a time
     */
    Optional<Proposal> proposal(ChangeId change, Supplier<Optional<Proposal>> loader) {
        return get(proposals, change, loader);
    }

    /**
     * Returns the prover for the entries of a change.
     *
     * @param loader decrypts the change on a cache miss; only one load runs at a time
     */
    Optional<CitationProver> prover(ChangeId change, Supplier<Optional<CitationProver>> loader) {
        return get(provers, change, loader);
    }

    private static <T> Optional<T> get(Map<ChangeId, T> cache, ChangeId change, Supplier<Optional<T>> loader) {
        return Optional.ofNullable(
                cache.computeIfAbsent(change, key -> loader.get().orElse(null)));
    }
}
