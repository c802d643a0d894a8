package health.countersign.store.proposal;

import health.countersign.domain.ChangeId;
import health.countersign.domain.ReviewResponse;
import health.countersign.store.engine.JsonColumnCodec;
import health.countersign.store.engine.SqlSession;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Stores approvals and refusals of changes. The responses that were read from Kafka are stored separately from the
 * responses that this organization has signed.
 */
public record ReviewResponseTable(SqlSession session) {

    /** An approval or refusal, with the time at which Kafka appended it. */
    public record ReceivedResponse(ReviewResponse response, Instant appended) {}

    /** Stores responses that were read from Kafka. Only each organization's first response to a change is stored. */
    public void addAll(List<ReceivedResponse> responses) {
        session.insertAll(
                "INSERT INTO answers (change_id, organization, event, appended) VALUES (?, ?, ?, ?)"
                        + " ON CONFLICT DO NOTHING",
                responses.stream()
                        .map(received -> new Object[] {
                            received.response().change().hex(),
                            received.response().organization().value(),
                            bytes(received.response()),
                            received.appended().toEpochMilli()
                        })
                        .toList());
    }

    /**
     * Returns a map from organization id to the time at which its response to the change was appended to Kafka.
     * Responses without a known time are omitted.
     */
    public Map<String, Instant> appendTimes(ChangeId change) {
        return session.map(
                "SELECT organization, appended FROM answers WHERE change_id = ? AND appended > 0",
                row -> row.getString(1),
                row -> Instant.ofEpochMilli(row.getLong(2)),
                change.hex());
    }

    /**
     * Returns the approvals and refusals of a change that were read from the event log. The caller must verify their
     * signatures.
     */
    public List<ReviewResponse> of(ChangeId change) {
        return session.list(
                "SELECT event FROM answers WHERE change_id = ? ORDER BY organization",
                row -> parse(row.getBytes(1)),
                change.hex());
    }

    /** Works like {@link #of(ChangeId)} for many distinct changes. */
    public List<ReviewResponse> ofAll(List<ChangeId> changes) {
        return session.listIn(
                "SELECT event FROM answers WHERE change_id IN (%s) ORDER BY change_id, organization",
                row -> parse(row.getBytes(1)),
                changes.stream().map(ChangeId::hex).toList());
    }

    /** Returns this organization's own approval or refusal of a change. */
    public Optional<ReviewResponse> own(ChangeId change) {
        return session.one(
                "SELECT s.own_answer FROM signed_proposals s JOIN proposals p ON p.ord = s.ord"
                        + " WHERE p.change_id = ? AND s.own_answer IS NOT NULL",
                row -> parse(row.getBytes(1)),
                change.hex());
    }

    /**
     * Stores this organization's response to a stored proposal.
     *
     * @throws IllegalStateException if it has already responded; an organization responds only once
     */
    public void addOwn(ReviewResponse response) {
        int updated = session.update(
                "UPDATE signed_proposals SET own_answer = ? WHERE own_answer IS NULL"
                        + " AND ord = (SELECT ord FROM proposals WHERE change_id = ?)",
                bytes(response),
                response.change().hex());
        if (updated != 1) {
            throw new IllegalStateException(
                    "this organization has already responded to change %s".formatted(response.change()));
        }
    }

    /** Replaces this organization's stored response with a copy that was signed with a new key. */
    public void replaceOwn(ReviewResponse response) {
        session.update(
                "UPDATE signed_proposals SET own_answer = ?"
                        + " WHERE ord = (SELECT ord FROM proposals WHERE change_id = ?)",
                bytes(response),
                response.change().hex());
    }

    private static byte[] bytes(ReviewResponse response) {
        return JsonColumnCodec.bytes(response.tree());
    }

    private static ReviewResponse parse(byte[] bytes) {
        return ReviewResponse.of(JsonColumnCodec.read(bytes));
    }
}
