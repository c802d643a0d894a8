package health.countersign.store.ledger;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.domain.CardId;
import health.countersign.rules.resource.FhirJsonCodec;
import health.countersign.rules.resource.PermittingConsent;
import health.countersign.store.content.StoredBodyCodec;
import health.countersign.store.engine.SqlSession;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;

/** Reads all committed versions of entries, including the versions that later changes have replaced. */
public record CommittedVersionFinder(SqlSession session) {

    private static final String SELECT = "SELECT e.id, e.body, EXISTS (SELECT 1 FROM current_entries c"
            + " WHERE c.card = e.card AND c.type = e.type AND c.id = e.id AND c.ord = e.ord)"
            + " FROM entries e JOIN proposals p ON p.ord = e.ord"
            + " WHERE e.card = ? AND e.type = ? AND p.state = 'committed'";

    /** One committed version of an entry. */
    public record CommittedVersion(String id, JsonNode resource, boolean current) {}

    /** Returns the versions of a card's Consents, oldest first. */
    public List<CommittedVersion> consents(CardId card) {
        return session.list(
                SELECT + " AND e.id IN (SELECT id FROM current_entries WHERE card = ? AND type = ?) ORDER BY e.ord",
                CommittedVersionFinder::row,
                card.value(),
                PermittingConsent.TYPE,
                card.value(),
                PermittingConsent.TYPE);
    }

    /** Returns the oldest version of an entry. */
    public Optional<CommittedVersion> first(CardId card, String type, String id) {
        return session.one(
                SELECT + " AND e.id = ? ORDER BY e.ord LIMIT 1", CommittedVersionFinder::row, card.value(), type, id);
    }

    private static CommittedVersion row(ResultSet row) throws SQLException {
        return new CommittedVersion(
                row.getString(1), FhirJsonCodec.read(StoredBodyCodec.decode(row.getBytes(2))), row.getBoolean(3));
    }
}
