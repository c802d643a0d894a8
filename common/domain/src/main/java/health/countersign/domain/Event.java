package health.countersign.domain;

import health.countersign.domain.ReviewResponse.Approval;
import health.countersign.domain.ReviewResponse.Refusal;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * An event in the life cycle of a change. The event types are declared in the order in which they occur. {@link
 * EventSerializer} defines their wire format.
 */
public sealed interface Event {
    /** Returns the zero-based lane number stored in this event, or empty if this type of event has no lane number. */
    default OptionalInt statedLane() {
        return switch (this) {
            case TimeAsked asked -> OptionalInt.of(asked.lane());
            case Ticked ticked -> OptionalInt.of(ticked.lane());
            case BatchDrafted drafted -> OptionalInt.of(drafted.batch().lane());
            case BatchSealed sealed -> OptionalInt.of(sealed.seal().batch().lane());
            case BatchObjected objected ->
                OptionalInt.of(objected.objection().batch().lane());
            case TransactionAssembled assembled ->
                OptionalInt.of(assembled.batch().lane());
            case TransactionRefused refused -> OptionalInt.of(refused.batch().lane());
            case BatchCommitted committed -> OptionalInt.of(committed.position().lane());
            case ChangeCommitted committed ->
                OptionalInt.of(committed.position().lane());
            default -> OptionalInt.empty();
        };
    }

    /**
     * An organization proposed a change. The change's content is encrypted. If this is the first change to its section
     * of the card, {@code wraps} holds the section's keys, encrypted for each reader.
     */
    record ProposalSubmitted(Proposal proposal, Bytes ciphertext, List<Wrap> wraps) implements Event {
        public ProposalSubmitted {
            wraps = List.copyOf(wraps);
        }
    }

    /** An organization approved a change. */
    record ApprovalGiven(Approval approval) implements Event {}

    /** An organization refused a change. */
    record ApprovalRefused(Refusal refusal) implements Event {}

    /**
     * The validator asks the members for the current time on an idle lane.
     *
     * <p>The validator takes its time from the Kafka timestamps in the topic of approvals and refusals. While no
     * records arrive there, it cannot notice that a deadline has passed. The validator does not write to that topic
     * itself, so a member responds by writing a {@link Ticked} event to it.
     */
    record TimeAsked(int lane) implements Event {}

    /**
     * A clock tick for an idle lane. The validator takes the current time from this event's Kafka timestamp, and uses
     * that time to detect expired proposals.
     */
    record Ticked(int lane) implements Event {}

    /** A change has received enough approvals. It still has to be sealed and committed. */
    record ProposalEndorsed(ChangeRef subject, List<OrganizationId> approving) implements Event {
        public ProposalEndorsed {
            approving = List.copyOf(approving);
        }
    }

    /**
     * The validator built the next transaction of a lane, which the members now have to seal.
     *
     * @param transaction the canonical JSON of the ledger transaction, without fulfillments (signatures) and id
     */
    record BatchDrafted(BatchDraftId batch, String transaction) implements Event {}

    /** An organization sealed a batch. */
    record BatchSealed(Seal seal) implements Event {}

    /** An organization declined to seal a batch and gave its reasons. */
    record BatchObjected(BatchSealRefusal objection) implements Event {}

    /**
     * A batch has enough seals, and its final ledger transaction has been assembled. This event records that
     * transaction before it is sent to the ledger.
     *
     * @param id the transaction id, as 64 lower-case hex digits
     * @param transaction the canonical JSON of the ledger transaction, with its fulfillments (signatures)
     */
    record TransactionAssembled(BatchDraftId batch, String id, String transaction) implements Event {}

    /**
     * The ledger permanently rejected an assembled transaction. Nothing was committed, and a different transaction is
     * needed.
     *
     * @param id the id of the rejected transaction, as 64 lower-case hex digits
     * @param error the ledger's error class, such as {@code InvalidSignature}
     */
    record TransactionRefused(BatchDraftId batch, String id, String error) implements Event {}

    /**
     * The ledger committed a transaction, which is now the latest in its lane. The event lists the transaction's valid
     * changes.
     */
    record BatchCommitted(LedgerTransactionPosition position, Digest message, List<ChangeId> changes) implements Event {
        public BatchCommitted {
            changes = List.copyOf(changes);
        }
    }

    /** A change is on the ledger. */
    record ChangeCommitted(ChangeRef subject, LedgerTransactionPosition position) implements Event {}

    /** A proposal will never be committed. */
    record ProposalRejected(ChangeRef subject, Rejection rejection) implements Event {}

    /** The deadline of a proposal passed before it received enough approvals. */
    record ProposalExpired(ChangeRef subject, Instant deadline) implements Event {}

    /**
     * An organization is missing a section's keys, or the encrypted content of some changes, and asks the section's
     * other readers for them.
     */
    record KeysAsked(KeyRequest request) implements Event {}

    /**
     * An organization sends a section's keys to a reader that asked for them. The same Kafka record also carries the
     * encrypted content of the change that created these keys.
     */
    record KeysGiven(Wrap index, Wrap section) implements Event {}

    /** The key of a committed restricted change, encrypted for an organization that requested the change. */
    record RestrictedKeyGiven(ChangeId change, Wrap key) implements Event {}

    /**
     * An organization sends the encrypted content of a committed change to readers that are missing that content. The
     * readers can verify the content against the hash in the change's header.
     *
     * @param appended the time at which Kafka first appended the change, if the sender knows it. It is not signed, and
     *     travels in a Kafka header instead of the serialized event.
     */
    record ContentGiven(ChangeId change, Bytes ciphertext, Optional<Instant> appended) implements Event {
        public ContentGiven(ChangeId change, Bytes ciphertext) {
            this(change, ciphertext, Optional.empty());
        }
    }

    /**
     * A member signed an amendment to the consortium document. The event carries that member's copy of the amendment,
     * which may lack signatures that other members have added to their own copies.
     */
    record AmendmentSigned(Amendment amendment) implements Event {}

    /**
     * A member asks the validator service to start a new epoch, that is, to switch a lane to a new version of the
     * consortium document. The event carries that version as a fully signed amendment.
     */
    record EpochAsked(Amendment amendment) implements Event {}

    /** A member reports that it has seen the start of a new epoch on the ledger. */
    record EpochEntered(EpochStartAttestation witness) implements Event {}

    /** An organization confirmed that it has deleted its copy of the data covered by an erasure. */
    record ErasureConfirmed(ErasureReceipt receipt) implements Event {}
}
