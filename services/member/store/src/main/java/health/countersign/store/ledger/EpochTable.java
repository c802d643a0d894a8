package health.countersign.store.ledger;

import health.countersign.domain.Amendment;
import health.countersign.domain.ConsortiumDocument;
import health.countersign.domain.Epoch;
import health.countersign.domain.LedgerTransactionPosition;
import health.countersign.store.engine.JsonColumnCodec;
import health.countersign.store.engine.SqlSession;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Stores when each version of the consortium document took effect on each lane. The period in which one version applies
 * is called an epoch.
 */
public record EpochTable(SqlSession session) {

    /**
     * The point at which a version of the consortium document took effect on a lane.
     *
     * @param seq the sequence number, within the lane, of the ledger transaction that introduced the version
     * @param applied when this organization applied that transaction to its database
     */
    public record EpochEntry(long version, long seq, Instant applied) {}

    /** Returns the version of the consortium document that is in effect on a lane. */
    public long version(int lane) {
        return session.oneRepeated(
                        "SELECT COALESCE(MAX(version), 1) FROM epochs WHERE lane = ?", row -> row.getLong(1), lane)
                .orElseThrow();
    }

    /** Returns where on the lane each new version of the consortium document took effect, oldest first. */
    public List<EpochEntry> entered(int lane) {
        return session.list(
                "SELECT version, seq, applied FROM epochs WHERE lane = ? AND version > 1 ORDER BY version",
                row -> new EpochEntry(row.getLong(1), row.getLong(2), Instant.ofEpochMilli(row.getLong(3))),
                lane);
    }

    /**
     * Returns the signed amendments to the consortium document that are newer than the given version, oldest first. The
     * query reads only the rows of lane 0. All lanes apply the same amendments, so the table stores each amendment only
     * once, when lane 0 applies it.
     */
    public List<Amendment> amendmentsAfter(long version) {
        return session.list(
                "SELECT amendment FROM epochs WHERE lane = 0 AND version > ? ORDER BY version",
                row -> Amendment.of(JsonColumnCodec.read(row.getBytes(1))),
                version);
    }

    /**
     * Returns the members, terms and features that apply on lane 0, or empty while the consortium {@linkplain
     * Epoch#usesOriginalProtocol uses the original protocol}. The result knows neither earlier epochs nor the founders.
     */
    public Optional<Epoch> latest() {
        return session.one(
                "SELECT version, amendment FROM epochs WHERE lane = 0 ORDER BY version DESC LIMIT 1",
                row -> epoch(row.getLong(1), JsonColumnCodec.read(row.getBytes(2))));
    }

    private static Epoch epoch(long version, Object tree) {
        if (version == 1) {
            return Epoch.first(ConsortiumDocument.of(tree));
        }
        Amendment amendment = Amendment.of(tree);
        return Epoch.first(amendment.document()).next(amendment);
    }

    /** Stores the founding document in place of an amendment to version 1, if it enables protocol features. */
    public void begin(ConsortiumDocument founding) {
        if (!founding.features().isEmpty()) {
            session.update(
                    "INSERT INTO epochs (lane, version, seq, amendment) VALUES (0, 1, 0, ?) ON CONFLICT DO NOTHING",
                    (Object) JsonColumnCodec.bytes(founding.tree()));
        }
    }

    public void enter(LedgerTransactionPosition position, Amendment amendment) {
        session.update(
                "INSERT INTO epochs (lane, version, seq, amendment) VALUES (?, ?, ?, ?)",
                position.lane(),
                amendment.version(),
                position.seq(),
                position.lane() == 0 ? JsonColumnCodec.bytes(amendment.tree()) : null);
    }
}
