package health.countersign.store.entry;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import health.countersign.domain.Bytes;
import health.countersign.domain.CardId;
import health.countersign.domain.ChangeId;
import health.countersign.domain.Confidentiality;
import health.countersign.domain.Digest;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.SiteId;
import health.countersign.fhir.value.FhirReference;
import health.countersign.rules.resource.FhirJsonCodec;
import health.countersign.store.content.StoredBodyCodec;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.entry.EntryTable.EntryKey;
import health.countersign.store.entry.EntryTable.EntryVersion;
import java.nio.charset.StandardCharsets;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntFunction;

/**
 * Indexes the committed entries for FHIR clients and assigns each entry a FHIR id. The original ids, which the authors
 * chose, can collide: several organizations may each write an {@code Observation/1}. An entry therefore keeps its
 * original id only if that id is a UUID or was assigned by this organization. If two such entries have the same id, the
 * one that appeared first on the ledger keeps it.
 *
 * <p>Every other entry gets a new id, derived from its card, type and original id. The derived id stays the same when
 * the read model is rebuilt.
 */
public record FhirIdAndSearchIndex(SqlSession session, OrganizationId self) {
    private static final int ID_LENGTH = 32;
    private static final int BATCH_SIZE = 500;
    private static final String INSERT = "INSERT INTO resources (ord, place, type, name, card, id, height, search,"
            + " everywhere, series, on_card, edition, tracked) VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, 1, 2, 1)";
    private static final String INSERT_KEY = "INSERT INTO resource_keys (key, ord, place) VALUES (?, ?, ?)";
    private static final String UNLESS_PRESENT = " ON CONFLICT DO NOTHING";

    /**
     * An entry and the FHIR id that is assigned to it.
     *
     * @param name the entry's FHIR id on this server
     * @param id the entry's original id on its card
     * @param height the ledger height at which the entry first appeared
     */
    private record NameOwner(String name, CardId card, String id, long height) {
        private static final String SELECT = "SELECT name, card, id, height FROM resources ";

        private static NameOwner row(ResultSet row) throws SQLException {
            return new NameOwner(row.getString(1), new CardId(row.getString(2)), row.getString(3), row.getLong(4));
        }

        private boolean isBefore(NameOwner other) {
            return height < other.height || (height == other.height && card.compareTo(other.card) < 0);
        }
    }

    /**
     * The properties of a committed change that all of its entries share.
     *
     * @param own whether this organization wrote the change
     */
    private record Origin(CardId card, long ord, long height, boolean own, Optional<SiteId> site) {}

    /** Indexes an entry that has just become the current version. */
    public void put(CardId card, EntryVersion entry) {
        putAll(
                card,
                entry.change(),
                List.of(entry.key()),
                position -> SearchIndexEntry.of(card, entry),
                /* justCommitted= */ false);
    }

    /**
     * Indexes the entries of one change that have just become the current versions.
     *
     * @param indexer returns the index data of the entry at a position of the change
     * @param justCommitted whether this write has stored the commit, so that no entry of the change is indexed yet
     */
    public void putAll(
            CardId card,
            ChangeId change,
            List<EntryKey> entries,
            IntFunction<SearchIndexEntry> indexer,
            boolean justCommitted) {
        Origin origin = session.one(
                        "SELECT p.ord, c.height, p.author, p.author_site FROM changes c"
                                + " JOIN proposals p ON p.change_id = c.change_id WHERE c.change_id = ?",
                        row -> new Origin(
                                card,
                                row.getLong(1),
                                row.getLong(2),
                                row.getString(3).equals(self.value()),
                                SiteId.parse(row.getString(4))),
                        change.hex())
                .orElseThrow();
        Map<EntryKey, SearchIndexEntry> index = new LinkedHashMap<>();
        entries.forEach(entry -> index.put(entry, indexer.apply(entry.position())));
        boolean inserted =
                index.size() > 1 && (justCommitted || countRows(origin) == 0) && insertIfAllNew(origin, index);
        PatientSimilarityIndex matches = new PatientSimilarityIndex(session);
        List<Object[]> keys = new ArrayList<>();
        for (EntryKey entry : entries) {
            SearchIndexEntry indexed = index.get(entry);
            if (!inserted) {
                store(origin, entry, indexed);
            }
            indexed.keys().forEach(key -> keys.add(new Object[] {key, origin.ord(), entry.position()}));
            patient(card, entry).ifPresent(matches::add);
        }
        if (justCommitted) {
            session.insertNew(INSERT_KEY, UNLESS_PRESENT, keys);
        } else {
            session.insertAll(INSERT_KEY + UNLESS_PRESENT, keys);
        }
    }

    /**
     * Inserts the entries with one statement, if they are all new and get their preferred ids, as in an import.
     * Otherwise, it changes nothing, because collisions must be resolved in the order of the entries.
     */
    private boolean insertIfAllNew(Origin origin, Map<EntryKey, SearchIndexEntry> index) {

        List<Object[]> rows = new ArrayList<>();
        index.forEach((entry, indexed) -> rows.add(row(origin, entry, preferredName(origin, entry, indexed), indexed)));
        session.insertAll(INSERT + UNLESS_PRESENT, rows);
        boolean complete = countRows(origin) == rows.size();
        if (!complete) {
            session.update("DELETE FROM resources WHERE ord = ?", origin.ord());
        }
        return complete;
    }

    private int countRows(Origin origin) {
        return session.one("SELECT count(*) FROM resources WHERE ord = ?", row -> row.getInt(1), origin.ord())
                .orElseThrow();
    }

    /** Returns the currently indexed version of a Patient entry, or empty if the entry is not a Patient. */
    private Optional<CurrentResourceVersion> patient(CardId card, EntryKey entry) {
        return entry.type().equals(PatientIndex.TYPE)
                ? new ResourceRepository(session).onCard(card, Optional.of(PatientIndex.TYPE), entry.id())
                : Optional.empty();
    }

    private void store(Origin origin, EntryKey entry, SearchIndexEntry indexed) {
        NameOwner preferred = preferredName(origin, entry, indexed);
        // Most entries are new and get their preferred id, which takes only this one statement.
        if (insert(INSERT + UNLESS_PRESENT, origin, entry, preferred, indexed)) {
            return;
        }
        patient(origin.card(), entry)
                .map(CurrentResourceVersion::version)
                .ifPresent(new PatientSimilarityIndex(session)::remove);
        Object[] key = {origin.card().value(), entry.id(), entry.type()};
        NameOwner owner = session.one(NameOwner.SELECT + "WHERE card = ? AND id = ? AND type = ?", NameOwner::row, key)
                .orElseGet(() -> assignName(entry.type(), preferred));
        Optional<Long> unmodified = timeOfIdenticalBill(origin, entry);
        session.update("DELETE FROM resources WHERE card = ? AND id = ? AND type = ?", key);
        insert(INSERT, origin, entry, owner, indexed);
        unmodified.ifPresent(time -> session.update(
                "UPDATE resources SET changed = ? WHERE ord = ? AND place = ?", time, origin.ord(), entry.position()));
    }

    /**
     * Returns the modification time of a claim or a related entry, if its new version repeats it byte for byte. Such a
     * version only makes the entry confidential. Payers and billing systems poll by time, and must not get it again.
     */
    private Optional<Long> timeOfIdenticalBill(Origin origin, EntryKey entry) {
        if (!Confidentiality.NORMAL.appliesTo(entry.section())) {
            return Optional.empty();
        }
        ResourceRepository resources = new ResourceRepository(session);
        Optional<Bytes> body = session.one(
                "SELECT body FROM entries WHERE ord = ? AND place = ?",
                row -> StoredBodyCodec.decode(row.getBytes(1)),
                origin.ord(),
                entry.position());
        return resources
                .onCard(origin.card(), Optional.of(entry.type()), entry.id())
                .filter(current ->
                        body.equals(Optional.of(resources.content(current).body())))
                .map(CurrentResourceVersion::changed);
    }

    private boolean insert(String sql, Origin origin, EntryKey entry, NameOwner owner, SearchIndexEntry indexed) {
        return session.update(sql, row(origin, entry, owner, indexed)) > 0;
    }

    private static Object[] row(Origin origin, EntryKey entry, NameOwner owner, SearchIndexEntry indexed) {
        return new Object[] {
            origin.ord(),
            entry.position(),
            entry.type(),
            owner.name(),
            origin.card().value(),
            entry.id(),
            owner.height(),
            indexed.search(),
            indexed.globalId(),
            indexed.series()
        };
    }

    /**
     * Returns the preferred FHIR id for a new entry, without checking whether it is already taken. The entry keeps its
     * original id if that is a UUID or if this organization wrote the entry. Any other id could collide with another
     * organization's ids, so the entry gets its global id instead.
     */
    private static NameOwner preferredName(Origin origin, EntryKey entry, SearchIndexEntry indexed) {
        String foreign = FhirReference.isUuid(entry.id()) ? entry.id() : indexed.globalId();
        String name = origin.own() ? SiteEntryNames.stored(origin.site(), entry.id()) : foreign;
        return new NameOwner(name, origin.card(), entry.id(), origin.height());
    }

    /** Assigns a FHIR id. In a collision, the entry that appeared first on the ledger keeps the id. */
    private NameOwner assignName(String type, NameOwner wanted) {
        Optional<NameOwner> existing = findOwner(type, wanted.name());
        if (existing.isEmpty()) {
            return wanted;
        }
        if (existing.get().isBefore(wanted)) {
            return unusedName(type, wanted);
        }
        session.update(
                "UPDATE resources SET name = ? WHERE type = ? AND name = ?",
                unusedName(type, existing.get()).name(),
                type,
                wanted.name());
        return wanted;
    }

    private NameOwner unusedName(String type, NameOwner owner) {
        int attempt = 0;
        String name = deriveId(owner.card(), type, owner.id(), attempt);
        while (findOwner(type, name).isPresent()) {
            attempt++;
            name = deriveId(owner.card(), type, owner.id(), attempt);
        }
        return new NameOwner(name, owner.card(), owner.id(), owner.height());
    }

    private Optional<NameOwner> findOwner(String type, String name) {
        return session.one(NameOwner.SELECT + "WHERE type = ? AND name = ?", NameOwner::row, type, name);
    }

    /**
     * Returns an entry's global id, which is the same at every organization. References between cards use this id. Each
     * organization's FHIR API accepts both the global id and the local FHIR id that it assigned to the entry.
     *
     * @param id the entry's id on its card
     */
    public static String globalId(CardId card, String type, String id) {
        return deriveId(card, type, id, 0);
    }

    private static String deriveId(CardId card, String type, String id, int attempt) {
        String text = card + " " + type + "/" + id + " " + attempt;
        return Digest.of(text.getBytes(StandardCharsets.UTF_8)).hex().substring(0, ID_LENGTH);
    }

    /**
     * Parses an entry's body. Returns Jackson's {@code MissingNode} if the body is malformed. This can happen, because
     * another organization can sign malformed content.
     */
    static JsonNode read(Bytes body) {
        return FhirJsonCodec.tryRead(body.array()).orElse(MissingNode.getInstance());
    }

    /**
     * Indexes the next batch of entries that an earlier release stored without indexing them. The entries are processed
     * in card order.
     *
     * @return whether more entries may remain to be indexed
     */
    public boolean catchUp() {
        List<Entry> unindexed = session.list(
                "SELECT card, type, id FROM current_entries WHERE listed <> ord ORDER BY card, type, id LIMIT ?",
                row -> new Entry(row.getString(1), row.getString(2), row.getString(3)),
                BATCH_SIZE);
        unindexed.forEach(this::indexLegacy);
        session.updateEach(
                "UPDATE current_entries SET listed = ord WHERE card = ? AND type = ? AND id = ?",
                unindexed.stream()
                        .map(entry -> new Object[] {entry.card(), entry.type(), entry.id()})
                        .toList());
        return unindexed.size() == BATCH_SIZE;
    }

    /**
     * Upgrades the next batch of index rows that an earlier release wrote. Each row gets its search parameter values,
     * search keys and consortium-wide id. Once all rows are upgraded, further calls add the stored Patients to the
     * {@link PatientSimilarityIndex}, and the stored Observations to the {@link ObservationSeriesIndex}.
     *
     * @return whether more rows may remain to be upgraded
     */
    public boolean upgradeRows() {
        List<CurrentResourceVersion> batch = session.list(
                "SELECT " + CurrentResourceVersion.COLUMNS + " FROM resources r WHERE r.edition = 0 LIMIT ?",
                CurrentResourceVersion.rows(session),
                BATCH_SIZE);
        ResourceRepository resources = new ResourceRepository(session);
        List<Object[]> keys = new ArrayList<>();
        List<Object[]> rows = new ArrayList<>();
        for (CurrentResourceVersion resource : batch) {
            CurrentResourceVersion.Version version = resource.version();
            SearchIndexEntry indexed = SearchIndexEntry.of(
                    resource.card(),
                    resource.type(),
                    resource.id(),
                    read(resources.content(resource).body()));
            indexed.keys().forEach(key -> keys.add(new Object[] {key, version.ord(), version.place()}));
            rows.add(new Object[] {indexed.globalId(), indexed.search(), version.ord(), version.place()});
        }
        session.updateEach(INSERT_KEY + UNLESS_PRESENT, keys);
        session.updateEach(
                "UPDATE resources SET everywhere = ?, search = ?, on_card = 1, edition = 2 WHERE ord = ? AND place = ?",
                rows);
        return batch.size() == BATCH_SIZE
                || new PatientSimilarityIndex(session).catchUp()
                || new ObservationSeriesIndex(session).catchUp();
    }

    /** Identifies an entry by its card, type and id. */
    private record Entry(String card, String type, String id) {}

    /**
     * Indexes an entry that an earlier release stored. Restores its modification time afterwards, because an upgrade
     * must not make the entry appear modified.
     */
    private void indexLegacy(Entry entry) {
        CardId card = new CardId(entry.card());
        EntryVersion current = new EntryTable(session)
                .current(card, Optional.of(entry.type()), entry.id())
                .orElseThrow();
        put(card, current);
        session.update(
                "UPDATE resources SET changed = (SELECT appended FROM proposals p WHERE p.ord = resources.ord)"
                        + " WHERE card = ? AND id = ? AND type = ?"
                        + " AND (SELECT appended FROM proposals p WHERE p.ord = resources.ord) > 0",
                entry.card(),
                entry.id(),
                entry.type());
    }
}
