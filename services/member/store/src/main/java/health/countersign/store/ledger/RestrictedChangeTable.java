package health.countersign.store.ledger;

import health.countersign.domain.Bytes;
import health.countersign.domain.CardId;
import health.countersign.domain.ChangeId;
import health.countersign.domain.Header;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Proposal;
import health.countersign.domain.Section;
import health.countersign.domain.Touch;
import health.countersign.domain.TouchKey;
import health.countersign.store.engine.KeyColumn;
import health.countersign.store.engine.SqlSession;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Stores which committed changes are restricted, and the keys of those that this organization may read. */
public record RestrictedChangeTable(SqlSession session) {

    /** Records a committed change if it is restricted. */
    public void add(Proposal change) {
        Header header = change.header();
        if (header.audience().isPresent()) {
            session.insertAll(
                    "INSERT INTO restricted_entries (card, touch, change_id, section, ordinary) VALUES (?, ?, ?, ?, ?)"
                            + " ON CONFLICT DO NOTHING",
                    header.contentTouches().stream()
                            .map(touch -> new Object[] {
                                header.card().value(),
                                touch.key().hex(),
                                change.id().hex(),
                                header.section().wire(),
                                header.relationship().isPresent() && header.isPayerRestricted() ? 1 : 0
                            })
                            .toList());
        }
    }

    /**
     * Returns the committed restricted changes of a card that have not been erased. The changes of a relationship are
     * included only if they are confidential.
     */
    public Set<ChangeId> of(CardId card) {
        return Set.copyOf(session.list(
                "SELECT DISTINCT change_id FROM restricted_entries WHERE card = ? AND ordinary = 0",
                row -> new ChangeId(row.getString(1)),
                card.value()));
    }

    /** Works like {@link #of}, but returns only the changes whose key this organization has, ordered by id. */
    public List<ChangeId> readable(CardId card) {
        return session.list(
                "SELECT DISTINCT r.change_id FROM restricted_entries r WHERE r.card = ? AND r.ordinary = 0"
                        + " AND EXISTS (SELECT 1 FROM restricted_keys k WHERE k.change_id = r.change_id)"
                        + " ORDER BY r.change_id",
                row -> new ChangeId(row.getString(1)),
                card.value());
    }

    /** Works like {@link #of}, but returns every change that has its own key. */
    public Set<ChangeId> withOwnKey(CardId card) {
        return Set.copyOf(session.list(
                "SELECT DISTINCT change_id FROM restricted_entries WHERE card = ?",
                row -> new ChangeId(row.getString(1)),
                card.value()));
    }

    /** Returns the restricted changes that have written each of the given items. Other items are omitted. */
    public Map<TouchKey, Set<ChangeId>> writersOf(CardId card, List<Touch> touches) {
        return session
                .listIn(
                        "SELECT touch, change_id FROM restricted_entries WHERE card = ? AND touch IN (%s)",
                        row -> Map.entry(new TouchKey(row.getString(1)), new ChangeId(row.getString(2))),
                        touches.stream().map(touch -> touch.key().hex()).toList(),
                        card.value())
                .stream()
                .collect(Collectors.groupingBy(
                        Map.Entry::getKey, Collectors.mapping(Map.Entry::getValue, Collectors.toSet())));
    }

    /** Returns the cards that have restricted changes, and whose history an organization was given. Reads all rows. */
    public List<CardId> cardsWithHistoryGrantedTo(OrganizationId organization) {
        return session.list(
                "SELECT DISTINCT r.card FROM restricted_entries r WHERE EXISTS (SELECT 1 FROM card_readers g"
                        + " WHERE g.card = r.card AND g.organization = ? AND g.whole = 1)",
                row -> new CardId(row.getString(1)),
                organization.value());
    }

    /** Returns the restricted medical changes of a card that wrote the current version of an entry. */
    public List<ChangeId> currentMedical(CardId card) {
        return session.list(
                "SELECT DISTINCT r.change_id FROM restricted_entries r JOIN current_touches t ON t.card = r.card"
                        + " AND t.touch = r.touch AND t.change_id = r.change_id"
                        + " WHERE r.card = ? AND r.section = 'medical'",
                row -> new ChangeId(row.getString(1)),
                card.value());
    }

    /** Returns whether any entry in a section of a card has had a restricted version. */
    public boolean hasChanges(CardId card, Section section) {
        return session.exists(
                "SELECT 1 FROM restricted_entries WHERE card = ? AND section = ? LIMIT 1",
                card.value(),
                section.wire());
    }

    /** Returns whether the current version of any medical entry of a card is withheld from this organization. */
    public boolean hasWithheldEntries(CardId card) {
        return session.exists(
                "SELECT 1 FROM restricted_entries r JOIN current_touches t ON t.card = r.card AND t.touch = r.touch"
                        + " AND t.change_id = r.change_id WHERE r.card = ? AND r.section = 'medical'"
                        + " AND NOT EXISTS (SELECT 1 FROM restricted_keys k WHERE k.change_id = r.change_id) LIMIT 1",
                card.value());
    }

    /** Returns whether a card has a billing or insurance change whose key this organization lacks. */
    public boolean hasWithheldClaims(CardId card) {
        return session.exists(
                "SELECT 1 FROM restricted_entries r WHERE r.card = ? AND r.section <> 'medical'"
                        + " AND NOT EXISTS (SELECT 1 FROM restricted_keys k WHERE k.change_id = r.change_id) LIMIT 1",
                card.value());
    }

    /** Returns the billing and insurance changes of a card that wrote a current version, and whose key is lacking. */
    public List<ChangeId> withheldClaims(CardId card) {
        return session.list(
                "SELECT DISTINCT r.change_id FROM restricted_entries r JOIN current_touches t ON t.card = r.card"
                        + " AND t.touch = r.touch AND t.change_id = r.change_id"
                        + " WHERE r.card = ? AND r.section <> 'medical'"
                        + " AND NOT EXISTS (SELECT 1 FROM restricted_keys k WHERE k.change_id = r.change_id)",
                row -> new ChangeId(row.getString(1)),
                card.value());
    }

    /**
     * Removes an entry from the current state of its card, because a version that this organization cannot read has
     * replaced it. The earlier versions stay stored.
     */
    public void withholdEntry(CardId card, String type, String id) {
        session.update("DELETE FROM current_entries WHERE card = ? AND type = ? AND id = ?", card.value(), type, id);
        session.update("DELETE FROM resources WHERE card = ? AND id = ? AND type = ?", card.value(), id, type);
    }

    public void addKey(ChangeId change, Bytes key) {
        session.update(
                "INSERT INTO restricted_keys (change_id, secret) VALUES (?, ?) ON CONFLICT DO NOTHING",
                change.hex(),
                session.keyCipher().encrypt(KeyColumn.RESTRICTED_KEY, key, change.hex()));
    }

    /** Returns the key of a restricted change, if this organization has received it. */
    public Optional<Bytes> key(ChangeId change) {
        return session.one(
                "SELECT change_id, secret FROM restricted_keys WHERE change_id = ?",
                row -> session.keyCipher().decrypt(KeyColumn.RESTRICTED_KEY, row),
                change.hex());
    }
}
