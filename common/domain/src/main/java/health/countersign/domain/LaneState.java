package health.countersign.domain;

import java.util.List;
import java.util.Optional;

/**
 * The state of one lane as of its latest ledger transaction (the head). It provides all the history needed to validate
 * the next batch.
 */
public interface LaneState {
    int lane();

    /**
     * Returns the id of the lane's latest transaction, as 64 lower-case hex digits. A lane is a chain in which each
     * transaction spends the previous transaction's output.
     */
    String head();

    /** Returns the position of the lane's latest transaction. The first (genesis) transaction has position 0. */
    long seq();

    /** Returns the version of the consortium document that applies to the lane's next transaction. */
    long version();

    boolean committed(ChangeId change);

    /** Returns the last committed change that modified an item of the card. The touch key identifies the item. */
    Optional<ChangeId> current(CardId card, TouchKey key);

    /** Announces calls of {@link #current} for these touches, so that a database can read their items together. */
    default void prefetch(CardId card, List<Touch> touches) {
        // A state in memory has nothing to read.
    }

    /**
     * Returns the origin of a committed change, or empty if this state does not store it. The validator stores none,
     * because the members check the {@linkplain RelationshipRules#ownsBases owners of bases} before they seal a batch.
     */
    default Optional<ChangeOrigin> origin(ChangeId change) {
        return Optional.empty();
    }

    /** Returns the sequence number for the next change of the card. */
    CardSequenceNumber next(CardId card);

    /** Returns the parties of a card, or empty if the card does not exist. */
    Optional<Parties> parties(CardId card);
}
