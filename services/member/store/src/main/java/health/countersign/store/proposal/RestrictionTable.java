package health.countersign.store.proposal;

import health.countersign.domain.CardId;
import health.countersign.domain.ChangeId;
import health.countersign.domain.Header;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Proposal;
import health.countersign.domain.SharingRestriction;
import health.countersign.domain.TouchKey;
import health.countersign.store.engine.SqlSession;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Stores the restrictions on sharing that patients have placed on cards. The rows come from the headers of changes, so
 * they also exist for cards whose Consents this organization cannot read.
 */
public record RestrictionTable(SqlSession session) {

    private static final String SELECT =
            "SELECT r.card, r.change_id, r.author, r.touch, r.excluded, r.starts, r.ends FROM restrictions r";
    private static final String SAME_VERSION =
            " t ON t.card = r.card AND t.touch = r.touch AND t.change_id = r.change_id";
    private static final String CURRENT = SELECT + " JOIN current_touches" + SAME_VERSION;

    /** A restriction, with the change that imposed it and the author of that change. */
    public record StoredRestriction(CardId card, ChangeId change, OrganizationId author, SharingRestriction terms) {}

    /** Stores the restrictions in the header of a pending or committed change. Idempotent. */
    public void add(Proposal change) {
        Header header = change.header();
        for (SharingRestriction restriction : header.restrictions()) {
            session.update(
                    "INSERT INTO restrictions (card, touch, change_id, author, excluded, starts, ends)"
                            + " VALUES (?, ?, ?, ?, ?, ?, ?) ON CONFLICT DO NOTHING",
                    header.card().value(),
                    restriction.touch().hex(),
                    change.id().hex(),
                    header.author().value(),
                    restriction.excluded().stream().map(OrganizationId::value).collect(Collectors.joining(" ")),
                    restriction.from().toEpochMilli(),
                    restriction.until().toEpochMilli());
        }
    }

    /** Returns the committed restrictions of a card that no later change has replaced, regardless of their periods. */
    public List<StoredRestriction> current(CardId card) {
        return session.list(CURRENT + " WHERE r.card = ?", RestrictionTable::row, card.value());
    }

    /**
     * Returns the restrictions in a card's pending changes, if this organization has signed or approved those changes.
     */
    public List<StoredRestriction> pending(CardId card) {
        return session.list(
                SELECT + " JOIN pending_touches" + SAME_VERSION
                        + " WHERE r.card = ? AND EXISTS (SELECT 1 FROM entries e WHERE e.ord = t.ord)",
                RestrictionTable::row,
                card.value());
    }

    /** Returns whether a pending change that this organization has signed or approved would replace the restriction. */
    public boolean isBeingReplaced(StoredRestriction restriction) {
        return session.exists(
                "SELECT 1 FROM pending_touches t WHERE t.card = ? AND t.touch = ? AND t.base = ?"
                        + " AND EXISTS (SELECT 1 FROM entries e WHERE e.ord = t.ord)",
                restriction.card().value(),
                restriction.terms().touch().hex(),
                restriction.change().hex());
    }

    /** Returns whether a restriction has ever been proposed for the card since its Consents were last erased. */
    public boolean hasAny(CardId card) {
        return session.oneRepeated("SELECT 1 FROM restrictions WHERE card = ? LIMIT 1", row -> true, card.value())
                .isPresent();
    }

    /** Ends all restrictions of a card. */
    public void removeAll(CardId card) {
        session.update("DELETE FROM restrictions WHERE card = ?", card.value());
    }

    /** Returns the committed restrictions of all cards that apply to an organization at the given time. */
    public List<StoredRestriction> applyingTo(OrganizationId organization, Instant now) {
        return session
                .list(
                        CURRENT + " WHERE r.starts <= ? AND r.ends > ? AND (r.excluded = '' OR r.excluded LIKE ?)",
                        RestrictionTable::row,
                        now.toEpochMilli(),
                        now.toEpochMilli(),
                        "%" + organization.value() + "%")
                .stream()
                .filter(stored -> stored.terms().appliesTo(organization))
                .toList();
    }

    private static StoredRestriction row(ResultSet row) throws SQLException {
        List<OrganizationId> excluded = Stream.of(row.getString(5).split(" ", -1))
                .filter(id -> !id.isEmpty())
                .map(OrganizationId::new)
                .toList();
        return new StoredRestriction(
                new CardId(row.getString(1)),
                new ChangeId(row.getString(2)),
                new OrganizationId(row.getString(3)),
                new SharingRestriction(
                        new TouchKey(row.getString(4)),
                        excluded,
                        Instant.ofEpochMilli(row.getLong(6)),
                        Instant.ofEpochMilli(row.getLong(7))));
    }
}
