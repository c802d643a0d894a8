package health.countersign.store.entry;

import health.countersign.domain.Bytes;
import health.countersign.domain.CardId;
import health.countersign.domain.ChangeId;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Participant;
import health.countersign.domain.SiteId;
import health.countersign.store.content.StoredBodyCodec;
import health.countersign.store.engine.SqlSession;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Finds the versions of those entries of a card that were written more than once. */
public record RevisedEntryFinder(SqlSession session) {
    /** The subquery reads only an index, so an entry with a single version costs almost nothing. */
    private static final String FROM = " FROM (SELECT card, id, type FROM entries WHERE card = ? AND id IN (%s)"
            + " GROUP BY card, id, type HAVING count(*) > 1) revised"
            + " CROSS JOIN entries e CROSS JOIN proposals p CROSS JOIN changes c"
            + " WHERE e.card = revised.card AND e.id = revised.id AND e.type = revised.type AND p.ord = e.ord"
            + " AND c.change_id = p.change_id";

    /** A committed version of an entry, and the member that signed it. */
    public record SignedVersion(String type, String id, ChangeId change, Participant author) {}

    /** Returns the committed versions of the entries with the given distinct ids, in the order of the ledger. */
    public List<SignedVersion> versions(CardId card, List<String> ids) {
        return session.listIn(
                "SELECT e.type, e.id, p.change_id, p.author, p.author_site" + FROM + " ORDER BY c.seq, c.place",
                RevisedEntryFinder::row,
                ids,
                card.value());
    }

    /** Returns the bodies of the {@link #versions}. */
    public Map<SignedVersion, Bytes> bodies(CardId card, List<String> ids) {
        return session
                .listIn(
                        "SELECT e.type, e.id, p.change_id, p.author, p.author_site, e.body" + FROM,
                        row -> Map.entry(row(row), StoredBodyCodec.decode(row.getBytes(6))),
                        ids,
                        card.value())
                .stream()
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    private static SignedVersion row(ResultSet row) throws SQLException {
        return new SignedVersion(
                row.getString(1),
                row.getString(2),
                new ChangeId(row.getString(3)),
                new Participant(new OrganizationId(row.getString(4)), SiteId.parse(row.getString(5))));
    }
}
