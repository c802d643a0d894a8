package health.countersign.domain;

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
import health.countersign.domain.ReviewResponse.Approval;
import health.countersign.domain.ReviewResponse.Refusal;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * Defines the wire format of events. Each event is a JSON object with a {@code type} field. Unknown fields are not
 * allowed.
 */
public final class EventSerializer {
    /** One event type, with its wire name and its functions for writing and reading. */
    private record EventType<E extends Event>(
            String type, Class<E> event, Function<E, Map<String, Object>> write, Function<StrictObjectReader, E> read) {
        Map<String, Object> tree(Event of) {
            Map<String, Object> tree = write.apply(event.cast(of));
            tree.put("type", type);
            return tree;
        }
    }

    private static final List<EventType<?>> TYPES = List.of(
            new EventType<>(
                    "proposal-submitted",
                    ProposalSubmitted.class,
                    event -> JsonTrees.object(
                            "header", event.proposal().header().tree(),
                            "signature", event.proposal().signature().base64(),
                            "ciphertext", event.ciphertext().base64(),
                            "wraps", JsonTrees.list(event.wraps(), Wrap::tree)),
                    fields -> new ProposalSubmitted(
                            new Proposal(
                                    fields.object("header", Header::of), fields.value("signature", Signature::new)),
                            fields.value("ciphertext", Bytes::ofBase64),
                            fields.list("wraps", Wrap::of))),
            new EventType<>(
                    "approval-given",
                    ApprovalGiven.class,
                    event -> event.approval().fields(),
                    fields -> new ApprovalGiven(Approval.of(fields))),
            new EventType<>(
                    "approval-refused",
                    ApprovalRefused.class,
                    event -> event.refusal().fields(),
                    fields -> new ApprovalRefused(Refusal.of(fields))),
            new EventType<>(
                    "time-asked",
                    TimeAsked.class,
                    event -> JsonTrees.object("lane", (long) event.lane()),
                    fields -> new TimeAsked(fields.index("lane", Integer.MAX_VALUE))),
            new EventType<>(
                    "ticked",
                    Ticked.class,
                    event -> JsonTrees.object("lane", (long) event.lane()),
                    fields -> new Ticked(fields.index("lane", Integer.MAX_VALUE))),
            new EventType<>(
                    "proposal-endorsed",
                    ProposalEndorsed.class,
                    event -> JsonTrees.object(
                            "subject", event.subject().tree(),
                            "approving", JsonTrees.list(event.approving(), OrganizationId::value)),
                    fields -> new ProposalEndorsed(
                            fields.object("subject", ChangeRef::of), fields.values("approving", OrganizationId::new))),
            new EventType<>(
                    "batch-drafted",
                    BatchDrafted.class,
                    event -> JsonTrees.object("batch", event.batch().tree(), "transaction", event.transaction()),
                    fields -> new BatchDrafted(fields.object("batch", BatchDraftId::of), fields.string("transaction"))),
            new EventType<>(
                    "batch-sealed",
                    BatchSealed.class,
                    event -> JsonTrees.object(
                            "batch", event.seal().batch().tree(),
                            "organization", event.seal().organization().value(),
                            "signature", event.seal().signature().base64()),
                    fields -> new BatchSealed(new Seal(
                            fields.object("batch", BatchDraftId::of),
                            fields.value("organization", OrganizationId::new),
                            fields.value("signature", Signature::new)))),
            new EventType<>(
                    "batch-objected",
                    BatchObjected.class,
                    event -> JsonTrees.object(
                            "batch", event.objection().batch().tree(),
                            "organization", event.objection().organization().value(),
                            "faults", JsonTrees.list(event.objection().violations(), BatchSealRefusal.Violation::tree),
                            "signature", event.objection().signature().base64()),
                    fields -> new BatchObjected(new BatchSealRefusal(
                            fields.object("batch", BatchDraftId::of),
                            fields.value("organization", OrganizationId::new),
                            fields.list("faults", BatchSealRefusal.Violation::of),
                            fields.value("signature", Signature::new)))),
            new EventType<>(
                    "transaction-assembled",
                    TransactionAssembled.class,
                    event -> JsonTrees.object(
                            "batch", event.batch().tree(), "id", event.id(), "transaction", event.transaction()),
                    fields -> new TransactionAssembled(
                            fields.object("batch", BatchDraftId::of),
                            fields.value("id", Digest::new).hex(),
                            fields.string("transaction"))),
            new EventType<>(
                    "transaction-refused",
                    TransactionRefused.class,
                    event -> JsonTrees.object("batch", event.batch().tree(), "id", event.id(), "fault", event.error()),
                    fields -> new TransactionRefused(
                            fields.object("batch", BatchDraftId::of),
                            fields.value("id", Digest::new).hex(),
                            fields.string("fault"))),
            new EventType<>(
                    "batch-committed",
                    BatchCommitted.class,
                    event -> JsonTrees.object(
                            "position", event.position().tree(),
                            "message", event.message().hex(),
                            "changes", JsonTrees.list(event.changes(), ChangeId::hex)),
                    fields -> new BatchCommitted(
                            fields.object("position", LedgerTransactionPosition::of),
                            fields.value("message", Digest::new),
                            fields.values("changes", ChangeId::new))),
            new EventType<>(
                    "change-committed",
                    ChangeCommitted.class,
                    event -> JsonTrees.object(
                            "subject", event.subject().tree(),
                            "position", event.position().tree()),
                    fields -> new ChangeCommitted(
                            fields.object("subject", ChangeRef::of),
                            fields.object("position", LedgerTransactionPosition::of))),
            new EventType<>(
                    "proposal-rejected",
                    ProposalRejected.class,
                    event -> JsonTrees.object(
                            "subject", event.subject().tree(),
                            "rejection", event.rejection().tree()),
                    fields -> new ProposalRejected(
                            fields.object("subject", ChangeRef::of), fields.object("rejection", Rejection::of))),
            new EventType<>(
                    "proposal-expired",
                    ProposalExpired.class,
                    event -> JsonTrees.object(
                            "subject", event.subject().tree(),
                            "deadline", event.deadline().toEpochMilli()),
                    fields -> new ProposalExpired(
                            fields.object("subject", ChangeRef::of), Instant.ofEpochMilli(fields.integer("deadline")))),
            new EventType<>(
                    "keys-asked",
                    KeysAsked.class,
                    event -> JsonTrees.object("request", event.request().tree()),
                    fields -> new KeysAsked(fields.object("request", KeyRequest::of))),
            new EventType<>(
                    "keys-given",
                    KeysGiven.class,
                    event -> JsonTrees.object(
                            "index",
                            event.index().tree(),
                            "section",
                            event.section().tree()),
                    fields -> new KeysGiven(fields.object("index", Wrap::of), fields.object("section", Wrap::of))),
            new EventType<>(
                    "restricted-key-given",
                    RestrictedKeyGiven.class,
                    event -> JsonTrees.object(
                            "change", event.change().hex(), "key", event.key().tree()),
                    fields -> new RestrictedKeyGiven(
                            fields.value("change", ChangeId::new), fields.object("key", Wrap::of))),
            new EventType<>(
                    "content-given",
                    ContentGiven.class,
                    event -> JsonTrees.object(
                            "change", event.change().hex(),
                            "ciphertext", event.ciphertext().base64()),
                    fields -> new ContentGiven(
                            fields.value("change", ChangeId::new), fields.value("ciphertext", Bytes::ofBase64))),
            new EventType<>(
                    "amendment-signed",
                    AmendmentSigned.class,
                    event -> JsonTrees.object("amendment", event.amendment().tree()),
                    fields -> new AmendmentSigned(fields.object("amendment", Amendment::of))),
            new EventType<>(
                    "epoch-asked",
                    EpochAsked.class,
                    event -> JsonTrees.object("amendment", event.amendment().tree()),
                    fields -> new EpochAsked(fields.object("amendment", Amendment::of))),
            new EventType<>(
                    "epoch-entered",
                    EpochEntered.class,
                    event -> event.witness().fields(),
                    fields -> new EpochEntered(EpochStartAttestation.of(fields))),
            new EventType<>(
                    "erasure-confirmed",
                    ErasureConfirmed.class,
                    event -> event.receipt().fields(),
                    fields -> new ErasureConfirmed(ErasureReceipt.of(fields))));

    private EventSerializer() {}

    /** Returns the event as a JSON tree. */
    public static Map<String, Object> of(Event event) {
        return TYPES.stream()
                .filter(eventType -> eventType.event().isInstance(event))
                .findFirst()
                .orElseThrow()
                .tree(event);
    }

    /** Parses an event strictly. An unknown type is rejected as malformed. */
    public static Event read(Object tree) {
        return StrictObjectReader.readRoot(tree, fields -> {
            String type = fields.string("type");
            return TYPES.stream()
                    .filter(eventType -> eventType.type().equals(type))
                    .findFirst()
                    .orElseThrow(() -> fields.malformed("type", "unknown event type"))
                    .read()
                    .apply(fields);
        });
    }
}
