package health.countersign.platform.log;

import health.countersign.domain.Event;
import health.countersign.domain.Event.AmendmentSigned;
import health.countersign.domain.Event.ApprovalGiven;
import health.countersign.domain.Event.ApprovalRefused;
import health.countersign.domain.Event.BatchCommitted;
import health.countersign.domain.Event.BatchDrafted;
import health.countersign.domain.Event.BatchObjected;
import health.countersign.domain.Event.BatchSealed;
import health.countersign.domain.Event.ChangeCommitted;
import health.countersign.domain.Event.ContentGiven;
import health.countersign.domain.Event.EpochAsked;
import health.countersign.domain.Event.EpochEntered;
import health.countersign.domain.Event.ErasureConfirmed;
import health.countersign.domain.Event.KeysAsked;
import health.countersign.domain.Event.KeysGiven;
import health.countersign.domain.Event.ProposalEndorsed;
import health.countersign.domain.Event.ProposalExpired;
import health.countersign.domain.Event.ProposalRejected;
import health.countersign.domain.Event.ProposalSubmitted;
import health.countersign.domain.Event.RestrictedKeyGiven;
import health.countersign.domain.Event.Ticked;
import health.countersign.domain.Event.TimeAsked;
import health.countersign.domain.Event.TransactionAssembled;
import health.countersign.domain.Event.TransactionRefused;
import java.util.Arrays;
import java.util.Optional;
import java.util.Set;

/** All Kafka topics, in the order in which a change passes through them. Each has one partition per lane. */
public enum Topic {
    /**
     * The topic for proposed changes. It carries each change's header, author signature, encrypted content and wraps
     * (the section's keys, encrypted for each reader).
     */
    PROPOSALS("proposals", Retention.FOREVER),
    /**
     * The Kafka topic for the reviewers' approvals and refusals of changes. The broker's timestamps on this topic also
     * serve as the lane's clock, which determines, for example, when a change expires. If a lane is idle, members write
     * filler records so that this clock keeps advancing.
     */
    ANSWERS("answers", Retention.FOR_A_WHILE),
    /**
     * The topic for batches of changes. Each batch is published twice: first unsigned, so that members can seal (sign)
     * it, and then as the assembled ledger transaction.
     */
    BATCHES("batches", Retention.FOR_A_WHILE),
    /**
     * The topic for seals (members' signatures on batches), objections to invalid batches, and requests to start a new
     * epoch.
     */
    SEALS("seals", Retention.FOR_A_WHILE),
    /**
     * The topic for the outcome of each change, such as committed, rejected or expired, with references to the evidence
     * for it.
     */
    OUTCOMES("outcomes", Retention.FOR_A_WHILE),
    /**
     * The Kafka topic for amendments, which are signed updates to the consortium's members and policies. Members also
     * use this topic to confirm that they have seen an amendment take effect on the ledger. Only the first partition is
     * used.
     */
    CONSORTIUM("consortium", Retention.FOREVER),
    /**
     * A Kafka topic that is reserved but not used. Despite its name, it must not carry wraps, because wraps must be
     * erasable and this topic retains records forever. Organizations get missing wraps from the topic {@link #KEYS}
     * instead.
     */
    WRAPS("wraps", Retention.FOREVER),
    /** The topic for records that could not be processed, with their original bytes and the reason. */
    DEAD_LETTERS("dead-letters", Retention.FOREVER),
    /**
     * This topic is reserved but unused. Each notification service stores its subscriptions in a separate topic
     * instead.
     */
    SUBSCRIPTIONS("subscriptions", Retention.LATEST),
    /**
     * The topic that delivers decryption keys and change content to organizations that lack them. Records are keyed by
     * card, section and recipient. The topic also holds confirmations that data was erased.
     */
    KEYS("keys", Retention.LATEST);

    /** How long a topic keeps its records. */
    public enum Retention {
        FOREVER,
        /** Records are retained for the time set in {@link KafkaSettings#retention()}. */
        FOR_A_WHILE,
        /** Kafka compacts the topic and retains only the latest record for each key. */
        LATEST
    }

    private final String wire;
    private final Retention retention;

    Topic(String plural, Retention retention) {
        this.wire = "countersign." + plural + ".v1";
        this.retention = retention;
    }

    /** Returns the topic's name in Kafka. */
    public String wire() {
        return wire;
    }

    public Retention retention() {
        return retention;
    }

    /** Returns the event types that belong in this topic. */
    public Set<Class<? extends Event>> events() {
        return switch (this) {
            case PROPOSALS -> Set.of(ProposalSubmitted.class);
            case ANSWERS -> Set.of(ApprovalGiven.class, ApprovalRefused.class, Ticked.class);
            case BATCHES -> Set.of(BatchDrafted.class, TransactionAssembled.class);
            case SEALS -> Set.of(BatchSealed.class, BatchObjected.class, EpochAsked.class);
            case CONSORTIUM -> Set.of(AmendmentSigned.class, EpochEntered.class);
            case OUTCOMES ->
                Set.of(
                        TimeAsked.class,
                        ProposalEndorsed.class,
                        BatchCommitted.class,
                        ChangeCommitted.class,
                        ProposalRejected.class,
                        ProposalExpired.class,
                        TransactionRefused.class);
            case KEYS ->
                Set.of(
                        KeysAsked.class,
                        KeysGiven.class,
                        RestrictedKeyGiven.class,
                        ContentGiven.class,
                        ErasureConfirmed.class);
            case WRAPS, DEAD_LETTERS, SUBSCRIPTIONS -> Set.of();
        };
    }

    /**
     * Returns whether this type of event belongs in this topic. Kafka ACLs apply to topics, not to event types. Without
     * this check, write access to one topic would let a sender publish every type of event.
     */
    public boolean accepts(Event event) {
        return events().contains(event.getClass());
    }

    /** Returns the topic with this Kafka name, if it is one of ours. */
    public static Optional<Topic> of(String wire) {
        return Arrays.stream(values()).filter(topic -> topic.wire.equals(wire)).findFirst();
    }
}
