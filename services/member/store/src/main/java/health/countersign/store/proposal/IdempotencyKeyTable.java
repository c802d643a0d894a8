package health.countersign.store.proposal;

import health.countersign.domain.Bytes;
import health.countersign.domain.ChangeId;
import health.countersign.store.engine.SqlSession;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Stores idempotency keys, so that a retried or concurrent request returns the original change. The database's writer
 * thread stores each key in the same transaction as the signed change.
 */
public record IdempotencyKeyTable(SqlSession session) {
    private static final Duration RETENTION = Duration.ofDays(3);

    /**
     * The idempotency key that identifies a request. Its value is either supplied by the caller or derived from the
     * request.
     */
    public record Key(String organization, String subject, String value) {}

    /**
     * The result of a request.
     *
     * @param digest a hash of the request; needed only if the idempotency key is not derived from the request
     * @param response the response, in a format of the caller's choice
     */
    public record StoredResult(String digest, ChangeId change, Bytes response) {}

    /** Thrown if an earlier request with the same key already created a change. */
    public static final class DuplicateRequestException extends RuntimeException {
        private final transient Key key;
        private final transient StoredResult result;

        DuplicateRequestException(Key key, StoredResult result) {
            super("an earlier request with the same idempotency key already created this change", null, false, false);
            this.key = key;
            this.result = result;
        }

        public Key key() {
            return key;
        }

        public StoredResult result() {
            return result;
        }
    }

    public Optional<StoredResult> find(Key key) {
        return session.one(
                "SELECT digest, change_id, answer FROM idempotency WHERE organization = ? AND subject = ? AND key = ?",
                row -> new StoredResult(row.getString(1), new ChangeId(row.getString(2)), Bytes.of(row.getBytes(3))),
                key.organization(),
                key.subject(),
                key.value());
    }

    /**
     * Stores the result of a request under its idempotency key, unless the request is a duplicate. A request is a
     * duplicate if the key already has a result that is still valid.
     *
     * @param stillValid tests whether the key's earlier result is still valid
     * @param now the current time, in epoch milliseconds
     * @throws DuplicateRequestException if the request is a duplicate
     */
    public void put(Key key, StoredResult result, Predicate<StoredResult> stillValid, long now) {
        find(key).filter(stillValid).ifPresent(earlier -> {
            throw new DuplicateRequestException(key, earlier);
        });
        remove(key);
        session.queueUpdate("DELETE FROM idempotency WHERE at < ?", now - RETENTION.toMillis());
        session.queueUpdate(
                "INSERT INTO idempotency (organization, subject, key, digest, change_id, answer, at)"
                        + " VALUES (?, ?, ?, ?, ?, ?, ?)",
                key.organization(),
                key.subject(),
                key.value(),
                result.digest(),
                result.change().hex(),
                result.response().array(),
                now);
    }

    /** Removes a key, so that the same request can be executed again. */
    public void remove(Key key) {
        session.queueUpdate(
                "DELETE FROM idempotency WHERE organization = ? AND subject = ? AND key = ?",
                key.organization(),
                key.subject(),
                key.value());
    }
}
