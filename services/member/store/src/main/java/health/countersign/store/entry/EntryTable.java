package health.countersign.store.entry;

import health.countersign.domain.Bytes;
import health.countersign.domain.CardId;
import health.countersign.domain.ChangeId;
import health.countersign.domain.Header;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Participant;
import health.countersign.domain.Proposal;
import health.countersign.domain.Section;
import health.countersign.store.content.Content;
import health.countersign.store.content.RedactedContent;
import health.countersign.store.content.StoredBodyCodec;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.ledger.SiteCardTable;
import health.countersign.store.proposal.ProposalState;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** Stores every version of the card entries that this organization can read. */
public record EntryTable(SqlSession session) {
    private static final String COLUMNS = "p.change_id, e.place, e.section, e.type, e.id, e.body";
    static final String SELECT = "SELECT " + COLUMNS + " FROM entries e JOIN proposals p ON p.ord = e.ord";
    private static final String CURRENT = "SELECT " + COLUMNS + " FROM current_entries c JOIN entries e"
            + " ON e.ord = c.ord AND e.place = c.place JOIN proposals p ON p.ord = e.ord WHERE c.card = ?";
    /**
     * The SQL query for the entries of a card's pending changes. Scanning all entries of a card could be too slow, so
     * the query first looks up the pending changes in the table {@code pending_touches}.
     */
    private static final String PROPOSED = SELECT + " WHERE e.ord IN (SELECT ord FROM pending_touches WHERE card = ?)"
            + " AND p.state IN (?, 'pending', 'endorsed')";

    private static final String LOCATIONS = "SELECT c.id, p.change_id, c.place FROM current_entries c"
            + " JOIN proposals p ON p.ord = c.ord WHERE c.card = ? AND c.type = ?";

    private static final String IN_ORDER = " ORDER BY p.ord, e.place";

    /** One version of an entry. */
    public record EntryVersion(ChangeId change, int position, Section section, String type, String id, Bytes body) {
        public String name() {
            return key().name();
        }

        public EntryKey key() {
            return new EntryKey(position, section, type, id);
        }
    }

    /** Identifies an entry within a change. */
    public record EntryKey(int position, Section section, String type, String id) {
        public String name() {
            return type + "/" + id;
        }
    }

    /**
     * Stores the entries and attachments of a stored proposal. Idempotent.
     *
     * @param bodies the entries' bodies, as {@link StoredBodyCodec#encode} returns them
     */
    public void add(Proposal proposal, Content content, List<Bytes> bodies) {
        Header header = proposal.header();
        add(proposal.id(), header.card(), header.section(), content.entries(), bodies);
        new AttachmentTable(session).add(proposal, byPosition(content.entries()));
        recordSite(proposal, content.entries());
    }

    /**
     * Makes the entries of redacted content the only stored entries of a change. Files that only the masked entries
     * refer to are scheduled for deletion.
     */
    public void replace(Proposal proposal, RedactedContent content) {
        Header header = proposal.header();
        NavigableMap<Integer, Content.Entry> entries = content.entries();
        long ord = ord(proposal.id());
        for (EntryKey stored : keys(proposal.id())) {
            if (!entries.containsKey(stored.position())) {
                String row = " WHERE ord = ? AND place = ?";
                session.update(
                        FileDeletionCandidateTable.expireNowSql(" FROM attachments" + row), ord, stored.position());
                session.update("DELETE FROM attachments" + row, ord, stored.position());
                session.update("DELETE FROM entries" + row, ord, stored.position());
            }
        }
        List<Bytes> bodies = StoredBodyCodec.encode(List.copyOf(entries.values()), true);
        add(proposal.id(), header.card(), header.section(), entries, bodies);
        new AttachmentTable(session).add(proposal, entries);
        recordSite(proposal, entries.values());
    }

    private void recordSite(Proposal proposal, Collection<Content.Entry> entries) {
        entries.stream().findFirst().ifPresent(first -> new SiteCardTable(session).onProposed(proposal, first.body()));
    }

    private static NavigableMap<Integer, Content.Entry> byPosition(List<Content.Entry> entries) {
        NavigableMap<Integer, Content.Entry> positions = new TreeMap<>();
        entries.forEach(entry -> positions.put(positions.size(), entry));
        return positions;
    }

    void add(ChangeId change, CardId card, Section section, List<Content.Entry> entries, List<Bytes> bodies) {
        add(change, card, section, byPosition(entries), bodies);
    }

    private void add(
            ChangeId change,
            CardId card,
            Section section,
            NavigableMap<Integer, Content.Entry> entries,
            List<Bytes> bodies) {
        Map.Entry<Long, Boolean> stored = session.one(
                        "SELECT ord, EXISTS (SELECT 1 FROM entries e WHERE e.ord = p.ord) FROM proposals p"
                                + " WHERE change_id = ?",
                        row -> Map.entry(row.getLong(1), row.getBoolean(2)),
                        change.hex())
                .orElseThrow();
        long ord = stored.getKey();
        boolean hasEntries = stored.getValue();
        List<Object[]> rows = new ArrayList<>();
        for (Map.Entry<Integer, Content.Entry> placed : entries.entrySet()) {
            int position = placed.getKey();
            Content.Entry entry = placed.getValue();
            byte[] body = bodies.get(rows.size()).array();
            rows.add(new Object[] {ord, position, card.value(), section.wire(), entry.type(), entry.id(), body});
            if (entry.type().equals(PatientIndex.TYPE)) {
                new PatientIndex(session).add(change, position, entry.id(), entry.body());
            }
        }
        session.insertAll(
                "INSERT INTO entries (ord, place, card, section, type, id, body, listed)"
                        + " VALUES (?, ?, ?, ?, ?, ?, ?, 1)" + (hasEntries ? " ON CONFLICT DO NOTHING" : ""),
                rows);
    }

    private long ord(ChangeId change) {
        return session.oneRepeated("SELECT ord FROM proposals WHERE change_id = ?", row -> row.getLong(1), change.hex())
                .orElseThrow();
    }

    /** Returns the entries of a change. The list is empty if this organization cannot read the change. */
    public List<EntryVersion> of(ChangeId change) {
        return session.listByKey(
                "SELECT " + COLUMNS + " FROM proposals p JOIN entries e ON e.ord = p.ord WHERE p.change_id = ?"
                        + " ORDER BY e.place",
                EntryTable::row,
                change.hex());
    }

    /** Works like {@link #of}, but does not read the entries' bodies. */
    public List<EntryKey> keys(ChangeId change) {
        return session.listByKey(
                "SELECT e.place, e.section, e.type, e.id FROM proposals p JOIN entries e ON e.ord = p.ord"
                        + " WHERE p.change_id = ? ORDER BY e.place",
                row -> new EntryKey(row.getInt(1), Section.of(row.getString(2)), row.getString(3), row.getString(4)),
                change.hex());
    }

    /** Returns whether the entries of a change are stored. */
    public boolean contains(ChangeId change) {
        return session.exists(
                "SELECT 1 FROM proposals p JOIN entries e ON e.ord = p.ord WHERE p.change_id = ? LIMIT 1",
                change.hex());
    }

    /** Returns the entry at a zero-based position of a change. */
    public Optional<EntryVersion> at(ChangeId change, int position) {
        return session.one(SELECT + " WHERE p.change_id = ? AND e.place = ?", EntryTable::row, change.hex(), position);
    }

    /**
     * Makes versions that one change wrote the current versions of their entries. The caller must also add them to the
     * {@link FhirIdAndSearchIndex}.
     */
    public void commit(CardId card, ChangeId change, List<EntryKey> entries) {
        long ord = ord(change);
        session.insertAll(
                "INSERT INTO current_entries (card, type, id, section, ord, place, listed) VALUES (?, ?, ?, ?, ?, ?, ?)"
                        + " ON CONFLICT (card, type, id) DO UPDATE SET section = excluded.section,"
                        + " ord = excluded.ord, place = excluded.place, listed = excluded.listed",
                entries.stream()
                        .map(entry -> new Object[] {
                            card.value(),
                            entry.type(),
                            entry.id(),
                            entry.section().wire(),
                            ord,
                            entry.position(),
                            ord
                        })
                        .toList());
    }

    /** Returns the committed entries of a card. */
    public List<EntryVersion> current(CardId card) {
        return session.list(CURRENT + " ORDER BY c.section, c.type, c.id", EntryTable::row, card.value());
    }

    public List<EntryVersion> current(CardId card, String type) {
        return session.listByKey(
                CURRENT + " AND c.type = ?", session.metered(card, type, EntryTable::row), card.value(), type);
    }

    /** Returns the restricted medical entries of a card that are either committed and current, or undecided. */
    public List<EntryVersion> restricted(CardId card) {
        List<EntryVersion> found = new ArrayList<>(session.list(
                SELECT + " WHERE p.change_id IN (SELECT change_id FROM restricted_entries WHERE card = ?"
                        + " AND section = 'medical') AND EXISTS (SELECT 1 FROM current_entries c WHERE c.card = e.card"
                        + " AND c.type = e.type AND c.id = e.id AND c.ord = e.ord)",
                EntryTable::row,
                card.value()));
        found.addAll(session.list(
                SELECT + " WHERE e.ord IN (SELECT t.ord FROM pending_touches t WHERE t.card = ? AND EXISTS"
                        + " (SELECT 1 FROM restricted_keys k WHERE k.change_id = t.change_id))"
                        + " AND p.section = 'medical' AND p.state IN ('submitted', 'pending', 'endorsed')",
                EntryTable::row,
                card.value()));
        return found;
    }

    /** The id of an entry, and the position of one of its versions in a change. */
    public record VersionLocation(String id, ChangeId change, int position) {}

    /** Works like {@link #current(CardId, String)}, but does not read the entries' bodies, and sorts them by id. */
    public List<VersionLocation> currentLocations(CardId card, String type) {
        return session.listByKey(LOCATIONS + " ORDER BY c.id", EntryTable::location, card.value(), type);
    }

    /** Returns the committed versions of the entries with the given distinct ids, without their bodies. */
    public List<VersionLocation> currentLocations(CardId card, String type, List<String> ids) {
        return session.listIn(LOCATIONS + " AND c.id IN (%s)", EntryTable::location, ids, card.value(), type);
    }

    private static VersionLocation location(ResultSet row) throws SQLException {
        return new VersionLocation(row.getString(1), new ChangeId(row.getString(2)), row.getInt(3));
    }

    /** Returns the committed entry with the given id and, if specified, type. */
    public Optional<EntryVersion> current(CardId card, Optional<String> type, String id) {
        return type.isPresent()
                ? session.one(CURRENT + " AND c.type = ? AND c.id = ?", EntryTable::row, card.value(), type.get(), id)
                : session.one(
                        "SELECT " + COLUMNS + " FROM entries e JOIN current_entries c ON c.card = e.card"
                                + " AND c.type = e.type AND c.id = e.id AND c.ord = e.ord"
                                + " JOIN proposals p ON p.ord = e.ord WHERE e.card = ? AND e.id = ?",
                        EntryTable::row,
                        card.value(),
                        id);
    }

    /**
     * Returns the entry versions in a card's undecided proposals, oldest first.
     *
     * @param includeSubmitted whether to include proposals that this organization has signed and that have not appeared
     *     in Kafka yet
     */
    public List<EntryVersion> proposed(CardId card, boolean includeSubmitted) {
        return session.list(PROPOSED + IN_ORDER, EntryTable::row, card.value(), firstState(includeSubmitted));
    }

    /**
     * Works like {@link #proposed(CardId, boolean)} for one type. If an organization lags, all entries of a patient
     * can be in undecided proposals, so code that runs for every change must not read all of them.
     */
    public List<EntryVersion> proposed(CardId card, String type, boolean includeSubmitted) {
        return session.listByKey(
                PROPOSED + " AND e.type = ?" + IN_ORDER,
                EntryTable::row,
                card.value(),
                firstState(includeSubmitted),
                type);
    }

    /**
     * A version of an entry that is either in an undecided proposal, or committed and current.
     *
     * @param ord the sequence number of the version's proposal
     */
    public record LiveVersion(EntryVersion version, boolean proposed, long ord) {}

    /**
     * Returns the current and the proposed versions of the entries that have an id, oldest first.
     *
     * @param includeSubmitted see {@link #proposed(CardId, boolean)}
     */
    public List<LiveVersion> liveVersions(CardId card, String id, boolean includeSubmitted) {
        return liveVersions(card, List.of(id), includeSubmitted);
    }

    /** Works like {@link #liveVersions(CardId, String, boolean)} for many distinct ids. */
    public List<LiveVersion> liveVersions(CardId card, List<String> ids, boolean includeSubmitted) {
        return session.listIn(
                "SELECT " + COLUMNS + ", p.state, p.ord FROM entries e JOIN proposals p ON p.ord = e.ord"
                        + " WHERE e.card = ? AND (p.state IN (?, 'pending', 'endorsed')"
                        + " OR EXISTS (SELECT 1 FROM current_entries c WHERE c.card = e.card AND c.type = e.type"
                        + " AND c.id = e.id AND c.ord = e.ord)) AND e.id IN (%s)" + IN_ORDER,
                row -> new LiveVersion(
                        row(row), !row.getString(7).equals(ProposalState.COMMITTED.wire()), row.getLong(8)),
                ids,
                card.value(),
                firstState(includeSubmitted));
    }

    private static String firstState(boolean includeSubmitted) {
        return (includeSubmitted ? ProposalState.SUBMITTED : ProposalState.PENDING).wire();
    }

    /**
     * Returns the given author's latest uncommitted version of an entry. Versions in expired changes are included;
     * versions in rejected changes are not.
     */
    public Optional<EntryVersion> undecided(CardId card, String type, String id, Participant author) {
        return session.one(
                SELECT + " WHERE e.card = ? AND e.id = ? AND e.type = ? AND p.author = ? AND p.author_site = ?"
                        + " AND p.state IN ('submitted', 'pending', 'endorsed', 'expired') ORDER BY e.ord DESC LIMIT 1",
                EntryTable::row,
                card.value(),
                id,
                type,
                author.member().value(),
                SiteCardTable.column(author.site()));
    }

    /** Returns the versions of an entry that an author has proposed and that may still be committed, newest first. */
    public List<EntryVersion> proposedBy(Participant author, CardId card, String type, String id) {
        return session.list(
                SELECT + " WHERE e.card = ? AND e.id = ? AND e.type = ? AND p.author = ? AND p.author_site = ?"
                        + " AND p.state IN ('submitted', 'pending', 'endorsed') ORDER BY e.ord DESC",
                EntryTable::row,
                card.value(),
                id,
                type,
                author.member().value(),
                SiteCardTable.column(author.site()));
    }

    /** Returns whether a card has any undecided proposal. */
    public boolean hasProposed(CardId card) {
        return session.exists("SELECT 1 FROM pending_touches WHERE card = ? LIMIT 1", card.value());
    }

    /** Returns whether an author has committed a version of an entry that was appended to Kafka after a given time. */
    public boolean isCommittedAfter(CardId card, String type, String id, OrganizationId author, Instant time) {
        return session.exists(
                "SELECT 1 FROM entries e JOIN proposals p ON p.ord = e.ord WHERE e.card = ? AND e.id = ?"
                        + " AND e.type = ? AND p.author = ? AND p.state = 'committed' AND p.appended > ? LIMIT 1",
                card.value(),
                id,
                type,
                author.value(),
                time.toEpochMilli());
    }

    /** Returns the last stored change that writes an entry with this id, regardless of its outcome. */
    public Optional<ChangeId> lastProposal(CardId card, String id) {
        return session.one(
                "SELECT p.change_id FROM entries e JOIN proposals p ON p.ord = e.ord WHERE e.card = ? AND e.id = ?"
                        + " ORDER BY e.ord DESC LIMIT 1",
                row -> new ChangeId(row.getString(1)),
                card.value(),
                id);
    }

    /** Returns those of the ids with which no stored change of the card writes an entry, regardless of its outcome. */
    public Set<String> unusedIds(CardId card, Collection<String> ids) {
        Set<String> unused = new HashSet<>(ids);
        session.listIn(
                        "SELECT id FROM entries WHERE card = ? AND id IN (%s)",
                        row -> row.getString(1), List.copyOf(unused), card.value())
                .forEach(unused::remove);
        return unused;
    }

    /** Returns whether any change ever wrote an entry with this type and id, regardless of its outcome. */
    public boolean exists(CardId card, String type, String id) {
        return session.exists(
                "SELECT 1 FROM entries WHERE card = ? AND id = ? AND type = ? LIMIT 1", card.value(), id, type);
    }

    static EntryVersion row(ResultSet row) throws SQLException {
        return new EntryVersion(
                new ChangeId(row.getString(1)),
                row.getInt(2),
                Section.of(row.getString(3)),
                row.getString(4),
                row.getString(5),
                StoredBodyCodec.decode(row.getBytes(6)));
    }
}
