package health.countersign.validator.lane;

import health.countersign.domain.CardId;
import health.countersign.domain.ChangeId;
import health.countersign.domain.Sha256;
import health.countersign.domain.Touch;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Finds the pending changes that modify the same version of an item. The index is in memory, and {@link
 * ChangelogGapRepairer} fills it when a lane starts.
 */
final class PendingTouchIndex {
    private static final String PREFIX = "claim|";

    /** A hash of the card and the touch. It keeps the index small when a ledger outage lets changes accumulate. */
    private record Key(long high, long low) {
        static Key of(CardId card, Touch touch) {
            ByteBuffer hash =
                    ByteBuffer.wrap(Sha256.of(CommittedLane.onBase(card, touch).getBytes(StandardCharsets.UTF_8)));
            return new Key(hash.getLong(), hash.getLong());
        }
    }

    private final Map<Key, List<ChangeId>> changes = new HashMap<>();

    /** Deletes the copy of the index that releases before 0.6.0 stored until the first amendment. */
    PendingTouchIndex(LaneStateKeyValueStore table, ChangeIdMultimap stored) {
        List<String> obsolete = new ArrayList<>();
        table.scan(PREFIX, (key, ids) -> obsolete.add(key));
        obsolete.forEach(stored::remove);
    }

    void add(PendingChange change) {
        CardId card = change.header().card();
        List<ChangeId> alone = List.of(change.id());
        for (Touch touch : change.header().touches()) {
            changes.merge(
                    Key.of(card, touch),
                    alone,
                    (earlier, added) -> Stream.concat(earlier.stream(), added.stream())
                            .distinct()
                            .sorted()
                            .toList());
        }
    }

    void remove(PendingChange change) {
        CardId card = change.header().card();
        for (Touch touch : change.header().touches()) {
            changes.computeIfPresent(Key.of(card, touch), (key, ids) -> {
                List<ChangeId> rest =
                        ids.stream().filter(id -> !id.equals(change.id())).toList();
                return rest.isEmpty() ? null : rest;
            });
        }
    }

    /** Returns the changes in the order of their ids, which a restart preserves. */
    List<ChangeId> find(CardId card, Touch touch) {
        return changes.getOrDefault(Key.of(card, touch), List.of());
    }
}
