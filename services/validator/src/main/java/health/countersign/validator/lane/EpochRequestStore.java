package health.countersign.validator.lane;

import health.countersign.domain.Amendment;
import java.util.Optional;

/**
 * Stores a pending request to start the next epoch. The request comes from an organization and holds the new version of
 * the consortium document. The lane builds no other batch until that epoch is on the ledger.
 */
final class EpochRequestStore {
    private static final String KEY = "amendment";

    private final LaneStateKeyValueStore table;
    private Optional<Amendment> requested;

    EpochRequestStore(LaneStateKeyValueStore table) {
        this.table = table;
        this.requested = table.get(KEY).map(Amendment::of);
    }

    /** Returns the requested amendment to the consortium document, provided that its version is {@code version + 1}. */
    Optional<Amendment> after(long version) {
        return requested.filter(amendment -> amendment.version() == version + 1);
    }

    void request(Amendment amendment) {
        requested = Optional.of(amendment);
        table.put(KEY, amendment.tree());
    }

    /**
     * Clears the request for a new epoch, after that epoch has started or failed to get enough signatures. The lane
     * then resumes committing changes until the next request.
     */
    void clear() {
        if (requested.isPresent()) {
            requested = Optional.empty();
            table.remove(KEY);
        }
    }
}
