package health.countersign.member.view;

import health.countersign.domain.BoundedMap;
import health.countersign.domain.ChangeId;
import health.countersign.store.content.ContentMerkleTree;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Caches the decrypted content of the changes for which citations (proofs of single entries) were last requested. A
 * claim needs many citations from one change, each in a separate request.
 */
public final class CitedContentCache {
    private static final int MAX_ENTRIES = 4;

    private final Map<ChangeId, ContentMerkleTree> cache = BoundedMap.lru(MAX_ENTRIES);

    /**
     * Returns the content of a change as Merkle tree leaves.
     *
     * @param loader loads them on a cache miss; only one load runs at a time
     */
    synchronized Optional<ContentMerkleTree> of(ChangeId change, Supplier<Optional<ContentMerkleTree>> loader) {
        return Optional.ofNullable(cache.get(change)).or(() -> {
            Optional<ContentMerkleTree> opened = loader.get();
            opened.ifPresent(leaves -> cache.put(change, leaves));
            return opened;
        });
    }
}
