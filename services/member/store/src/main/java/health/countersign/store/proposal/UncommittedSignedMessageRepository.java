package health.countersign.store.proposal;

import health.countersign.domain.Bytes;
import health.countersign.domain.CardId;
import health.countersign.domain.ChangeId;
import health.countersign.domain.Event;
import health.countersign.domain.Event.BatchObjected;
import health.countersign.domain.Event.BatchSealed;
import health.countersign.domain.EventSerializer;
import health.countersign.domain.OrganizationId;
import health.countersign.platform.log.EventCodec;
import health.countersign.platform.log.Topic;
import health.countersign.store.engine.JsonColumnCodec;
import health.countersign.store.engine.SqlSession;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.ToIntFunction;

/**
 * Lists this organization's signed messages that may not have reached the ledger yet. There are three kinds of message:
 * proposed changes, approvals or refusals of changes, and seals on or objections to the next ledger transaction.
 */
public record UncommittedSignedMessageRepository(SqlSession session) {

    /**
     * A message that this organization signed and may have to resend.
     *
     * @param topic the Kafka topic to which the message is sent
     * @param card the card, if the message is a proposal
     * @param id the change id or, if the message is about a batch, the hash of that batch
     * @param settled whether the change is already committed, rejected or expired. If so, the message is resent only if
     *     Kafka has lost records.
     */
    public record SignedMessage(Topic topic, int lane, Optional<CardId> card, String id, boolean settled) {}

    /**
     * Stores this organization's response to a batch that it was asked to sign. The response is either a seal (a
     * signature on the batch) or a signed statement that the batch is invalid. Only the latest response is stored for
     * each lane.
     */
    public void putBatchEvent(Event event) {
        var batch = event instanceof BatchSealed sealed
                ? sealed.seal().batch()
                : ((BatchObjected) event).objection().batch();
        session.queueUpdate(
                "INSERT INTO said_of_batches (lane, seq, message, event) VALUES (?, ?, ?, ?) ON CONFLICT (lane)"
                        + " DO UPDATE SET seq = excluded.seq, message = excluded.message, event = excluded.event",
                batch.lane(),
                batch.seq(),
                batch.message().hex(),
                JsonColumnCodec.bytes(EventSerializer.of(event)));
    }

    /**
     * Returns all signed messages that may have to be resent. In the list, each message comes before the messages that
     * depend on it.
     */
    public List<SignedMessage> all(ToIntFunction<CardId> lane) {
        // With joins instead of these subqueries, PostgreSQL may decide to read all proposals.
        List<SignedMessage> messages = new ArrayList<>(session.list(
                "SELECT o.lane, o.card, o.change_id, (SELECT state FROM proposals p WHERE p.change_id = o.change_id)"
                        + " FROM outbox o ORDER BY o.ord",
                row -> new SignedMessage(
                        Topic.PROPOSALS,
                        row.getInt(1),
                        Optional.of(new CardId(row.getString(2))),
                        row.getString(3),
                        row.getString(4) != null
                                && ProposalState.of(row.getString(4)).isFinal())));
        messages.addAll(session.list(
                "SELECT p.card, p.change_id FROM proposals p"
                        + " WHERE p.ord IN (SELECT ord FROM pending_touches) AND p.state IN ('pending', 'endorsed')"
                        + " AND (SELECT s.own_answer IS NOT NULL FROM signed_proposals s WHERE s.ord = p.ord)"
                        + " ORDER BY p.ord",
                row -> new SignedMessage(
                        Topic.ANSWERS,
                        lane.applyAsInt(new CardId(row.getString(1))),
                        Optional.empty(),
                        row.getString(2),
                        false)));
        messages.addAll(session.list(
                "SELECT s.lane, s.message FROM said_of_batches s JOIN lanes l ON l.lane = s.lane WHERE s.seq > l.seq",
                row -> new SignedMessage(Topic.SEALS, row.getInt(1), Optional.empty(), row.getString(2), false)));
        return messages;
    }

    /**
     * Returns the messages with which this organization withdrew its own proposals. They may have to be resent, because
     * other organizations could still approve a proposal if Kafka lost its withdrawal.
     *
     * @param since proposals that were appended to Kafka before this time are skipped, because they can no longer be
     *     approved
     */
    public List<SignedMessage> withdrawn(OrganizationId self, Instant since, ToIntFunction<CardId> lane) {
        return session.list(
                "SELECT p.card, p.change_id FROM proposals p JOIN signed_proposals s ON s.ord = p.ord"
                        + " WHERE p.state IN ('expired', 'rejected') AND p.author = ? AND p.appended > ?"
                        + " AND s.own_answer IS NOT NULL ORDER BY p.ord",
                row -> new SignedMessage(
                        Topic.ANSWERS,
                        lane.applyAsInt(new CardId(row.getString(1))),
                        Optional.empty(),
                        row.getString(2),
                        true),
                self.value(),
                since.toEpochMilli());
    }

    /**
     * Returns the exact bytes of the Kafka record in which the message was sent, or empty if those bytes are no longer
     * stored.
     */
    public Optional<Bytes> record(SignedMessage message) {
        return switch (message.topic()) {
            case PROPOSALS ->
                new ProposalOutbox(session).find(new ChangeId(message.id())).map(ProposalOutbox.OutboxRecord::record);
            case ANSWERS ->
                new ReviewResponseTable(session)
                        .own(new ChangeId(message.id()))
                        .map(response -> record(response.event()));
            default ->
                session.one(
                        "SELECT event FROM said_of_batches WHERE lane = ? AND message = ?",
                        row -> record(EventSerializer.read(JsonColumnCodec.read(row.getBytes(1)))),
                        message.lane(),
                        message.id());
        };
    }

    private static Bytes record(Event event) {
        return Bytes.of(EventCodec.encode(List.of(event)));
    }
}
