package health.countersign.store.ledger;

import health.countersign.consortium.keys.SectionKeySet;
import health.countersign.domain.Bytes;
import health.countersign.domain.CardId;
import health.countersign.domain.ChangeId;
import health.countersign.domain.KeyId;
import health.countersign.domain.Section;
import health.countersign.store.engine.KeyColumn;
import health.countersign.store.engine.SqlSession;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Optional;

/** Stores the keys of the sections that this organization reads. */
public record SectionKeyTable(SqlSession session) {
    private static final String SELECT =
            "SELECT change_id, card, section, key_id, index_key, section_key FROM section_keys ";

    /** A section's keys and the change that introduced them. */
    public record SectionKeyRow(ChangeId change, SectionKeySet keys) {}

    /** Returns the stored keys of a card's section whose encryption key has the given id. */
    public Optional<SectionKeyRow> find(CardId card, Section section, KeyId key) {
        return session.oneCached(
                SELECT + "WHERE card = ? AND section = ? AND key_id = ?",
                this::row,
                card.value(),
                section.wire(),
                key.hex());
    }

    /** Returns the keys that the given change introduced. */
    public Optional<SectionKeyRow> of(CardId card, Section section, ChangeId change) {
        return session.one(
                SELECT + "WHERE card = ? AND section = ? AND change_id = ?",
                this::row,
                card.value(),
                section.wire(),
                change.hex());
    }

    public void add(CardId card, Section section, SectionKeyRow keyRow) {
        SectionKeySet keys = keyRow.keys();
        String[] primaryKey = {card.value(), section.wire(), keys.sectionKeyId().hex()};
        session.queueUpdate(
                "INSERT INTO section_keys (card, section, key_id, change_id, index_key, section_key)"
                        + " VALUES (?, ?, ?, ?, ?, ?) ON CONFLICT DO NOTHING",
                card.value(),
                section.wire(),
                keys.sectionKeyId().hex(),
                keyRow.change().hex(),
                session.keyCipher().encrypt(KeyColumn.INDEX_KEY, keys.index(), primaryKey),
                session.keyCipher().encrypt(KeyColumn.SECTION_KEY, keys.section(), primaryKey));
    }

    /**
     * Stores a section's index key, which this organization received when it became a party of the card. The index key
     * is the secret for hashing entry names, so that a change's unencrypted header can list the modified entries
     * without revealing them.
     */
    public void addIndex(CardId card, Section section, ChangeId handover, Bytes index) {
        session.queueUpdate(
                "INSERT INTO index_keys (card, section, change_id, index_key) VALUES (?, ?, ?, ?)"
                        + " ON CONFLICT DO NOTHING",
                card.value(),
                section.wire(),
                handover.hex(),
                session.keyCipher()
                        .encrypt(KeyColumn.HANDOVER_INDEX_KEY, index, card.value(), section.wire(), handover.hex()));
    }

    /**
     * Returns a section's index key, the secret that is used to hash entry names in change headers. The result comes
     * from the latest committed change that gave this organization the section's keys. If there is no such change, it
     * comes from the handover that made this organization a party of the card.
     */
    public Optional<Bytes> index(CardId card, Section section) {
        return committedIndex(KeyColumn.INDEX_KEY, card, section)
                .or(() -> committedIndex(KeyColumn.HANDOVER_INDEX_KEY, card, section));
    }

    private Optional<Bytes> committedIndex(KeyColumn column, CardId card, Section section) {
        return session.one(
                "SELECT k.* FROM " + column.table() + " k JOIN changes c ON c.change_id = k.change_id"
                        + " WHERE k.card = ? AND k.section = ? ORDER BY c.seq DESC, c.place DESC LIMIT 1",
                row -> session.keyCipher().decrypt(column, row),
                card.value(),
                section.wire());
    }

    private SectionKeyRow row(ResultSet row) throws SQLException {
        return new SectionKeyRow(
                new ChangeId(row.getString(1)),
                new SectionKeySet(
                        session.keyCipher().decrypt(KeyColumn.INDEX_KEY, row),
                        session.keyCipher().decrypt(KeyColumn.SECTION_KEY, row)));
    }
}
