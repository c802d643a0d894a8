package health.countersign.store.entry;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.domain.Bytes;
import health.countersign.domain.CardId;
import health.countersign.domain.ChangeId;
import health.countersign.domain.Epoch;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Participant;
import health.countersign.fhir.search.Criterion;
import health.countersign.fhir.search.GlobalIndexKeyBuilder;
import health.countersign.fhir.value.FhirReference;
import health.countersign.rules.resource.FhirJsonCodec;
import health.countersign.rules.resource.SiteTag;
import health.countersign.store.content.StoredBodyCodec;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.entry.CurrentResourceVersion.Version;
import health.countersign.store.ledger.EpochTable;
import health.countersign.store.ledger.PartialCardTable;
import health.countersign.store.ledger.SiteCardTable;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Queries the committed entries as FHIR resources. */
public record ResourceRepository(SqlSession session) {
    private static final int MAX_PER_IDENTIFIER = 100;
    private static final String SELECT = "SELECT " + CurrentResourceVersion.COLUMNS + " FROM resources r ";

    /** Selects by one index key. CROSS JOIN makes SQLite start with the key, whatever other conditions follow. */
    static final String BY_KEY = "SELECT " + CurrentResourceVersion.COLUMNS
            + " FROM resource_keys k CROSS JOIN resources r WHERE r.ord = k.ord AND r.place = k.place AND k.key = ?";

    /** One version of an entry, exactly as it was signed. */
    public record Content(ChangeId change, long changed, OrganizationId author, Bytes body) {
        /** Parses the resource, and keeps the precision of its decimals. */
        public JsonNode tree() {
            return FhirJsonCodec.readExact(body.array());
        }

        /** Returns the site for which the author has signed this version, or else the author. */
        public Participant writtenBy() {
            return SiteTag.authorOf(author, body);
        }
    }

    /** Finds an entry by its local FHIR id or by its global id (the id that is the same at every organization). */
    public Optional<CurrentResourceVersion> find(String type, String name) {
        return SiteEntryNames.candidates(session.site(), name).stream()
                .flatMap(stored -> session
                        .one(
                                SELECT + "WHERE r.type = ? AND r.name = ?",
                                CurrentResourceVersion.rows(session),
                                type,
                                stored)
                        .stream())
                .findFirst()
                .or(() -> FhirReference.isGlobalId(name)
                        ? session.one(
                                SELECT + "WHERE r.type = ? AND r.everywhere = ?",
                                CurrentResourceVersion.rows(session),
                                type,
                                name)
                        : Optional.empty());
    }

    /** Returns those of the UUIDs that are not the FHIR id of any entry. */
    public Set<String> unusedNames(Collection<String> uuids) {
        Set<String> unused = new HashSet<>(uuids);
        Map<String, String> ids = new HashMap<>();
        unused.forEach(id -> SiteEntryNames.candidates(session.site(), id).forEach(stored -> ids.put(stored, id)));
        session.listIn(
                        "SELECT name FROM resources WHERE name IN (%s)",
                        row -> row.getString(1), List.copyOf(ids.keySet()))
                .forEach(stored -> unused.remove(ids.get(stored)));
        return unused;
    }

    /** Finds a version of an entry, if it is still the current one. */
    public Optional<CurrentResourceVersion> current(Version version) {
        return session.one(
                SELECT + "WHERE r.ord = ? AND r.place = ?",
                CurrentResourceVersion.rows(session),
                version.ord(),
                version.place());
    }

    /**
     * Returns the entries of a type that have the given identifier.
     *
     * @param identifier {@code system|value}, or a bare value that matches any system
     */
    public List<CurrentResourceVersion> findByIdentifier(String type, String identifier) {
        String value = identifier.replace("\\", "\\\\").replace(",", "\\,");
        return Criterion.of(type, "identifier", value)
                .flatMap(criterion -> GlobalIndexKeyBuilder.of(type, criterion)
                        .map(ranges -> findInRanges(ranges, MAX_PER_IDENTIFIER).stream()
                                .filter(found -> found.matches(criterion))
                                .toList()))
                .orElse(List.of());
    }

    /**
     * Returns whether the card is read-only for this organization. This is the case if the organization has a copy of
     * the card but is not one of its parties, or if the session's site is no longer admitted.
     */
    public boolean isReadOnly(CardId card) {
        boolean hasLostCard = session.site()
                .flatMap(site -> new SiteCardTable(session).find(site, card))
                .filter(row -> !row.active())
                .isPresent();
        return hasLostCard
                || new PartialCardTable(session)
                        .of(card).stream()
                                .anyMatch(cause -> cause == PartialCardTable.Cause.READER_ONLY
                                        || cause == PartialCardTable.Cause.NO_LONGER_PARTY);
    }

    /** Returns the {@linkplain EpochTable#latest latest epoch}, or empty while the original protocol applies. */
    public Optional<Epoch> latestEpoch() {
        return new EpochTable(session).latest();
    }

    /** Returns up to {@code limit} entries of a type that are on other cards and refer to the given entry. */
    public List<CurrentResourceVersion> findReferrers(CurrentResourceVersion target, String type, int limit) {
        return session.list(
                BY_KEY + " AND r.type = ? LIMIT ?",
                CurrentResourceVersion.rows(session),
                GlobalIndexKeyBuilder.crossCard(target.globalReference()),
                type,
                limit);
    }

    /**
     * Returns the entries of any type that have the given id. Each entry has two ids: a FHIR id on this server, and a
     * global id that all organizations share. Global ids are searched only if no FHIR id matches.
     */
    public List<CurrentResourceVersion> findByName(String name) {
        List<CurrentResourceVersion> local = session.listIn(
                SELECT + "WHERE r.name IN (%s) ORDER BY r.type",
                CurrentResourceVersion.rows(session),
                SiteEntryNames.candidates(session.site(), name));
        return local.isEmpty() && FhirReference.isGlobalId(name)
                ? session.list(
                        SELECT + "WHERE r.everywhere = ? ORDER BY r.type", CurrentResourceVersion.rows(session), name)
                : local;
    }

    /** Finds an entry of a card by its id. If a type is given, the entry must also have that type. */
    public Optional<CurrentResourceVersion> onCard(CardId card, Optional<String> type, String id) {
        return session
                .list(
                        SELECT + "WHERE r.card = ? AND r.id = ? ORDER BY r.type",
                        CurrentResourceVersion.rows(session),
                        card.value(),
                        id)
                .stream()
                .filter(resource -> type.map(resource.type()::equals).orElse(true))
                .findFirst();
    }

    /** Returns Patients that have not been checked for duplicates on other cards. */
    public List<CurrentResourceVersion> patientsNotCompared(int limit) {
        return session.list(
                SELECT + "WHERE r.type = 'Patient' AND r.compared = 0 ORDER BY r.ord, r.place LIMIT ?",
                CurrentResourceVersion.rows(session),
                limit);
    }

    /**
     * Returns the Consents that may still have to be copied to the patient's other cards. Once a Consent has been
     * passed to {@link #markCompared}, it is no longer returned.
     */
    public List<CurrentResourceVersion> consentsNotCompared(int limit) {
        return session.list(
                SELECT + "WHERE r.type = 'Consent' AND r.compared = 0 ORDER BY r.ord, r.place LIMIT ?",
                CurrentResourceVersion.rows(session),
                limit);
    }

    /**
     * Marks Patients and Consents as checked, so that the check is not repeated. A Patient is checked for duplicates on
     * other cards. A Consent is checked to see whether it must be copied to the patient's other cards.
     */
    public void markCompared(List<CurrentResourceVersion> resources) {
        session.updateEach(
                "UPDATE resources SET compared = 1 WHERE ord = ? AND place = ?",
                resources.stream()
                        .map(patient -> new Object[] {
                            patient.version().ord(), patient.version().place()
                        })
                        .toList());
    }

    /**
     * Returns which of the given cards was created first on the ledger. The result is the same at every organization.
     */
    public Optional<CardId> oldest(Collection<CardId> cards) {
        return cards.size() <= 1
                ? cards.stream().findFirst()
                : cards.stream()
                        .min(Comparator.comparingLong(this::openingHeight).thenComparing(CardId::value));
    }

    /**
     * Returns the ledger height at which a card was created, or {@code Long.MAX_VALUE} if its first change is not
     * committed yet.
     */
    private long openingHeight(CardId card) {
        return session.one(
                        "SELECT h.height FROM cards c JOIN changes h ON h.change_id = c.change_id WHERE c.card = ?",
                        row -> row.getLong(1),
                        card.value())
                .orElse(Long.MAX_VALUE);
    }

    /** Returns whether a card has no resources, as before its first commit. */
    public boolean isEmpty(CardId card) {
        return session.oneRepeated(
                        "SELECT 1 FROM resources WHERE card = ? ORDER BY id LIMIT 1", row -> true, card.value())
                .isEmpty();
    }

    /** Returns all entries of one type on a card. For a type that can be numerous, use {@link CardResourceStreams}. */
    public List<CurrentResourceVersion> ofCard(CardId card, String type) {
        return session.listByKey(
                SELECT + "WHERE r.card = ? AND r.type = ?",
                session.metered(card, type, CurrentResourceVersion.rows(session)),
                card.value(),
                type);
    }

    /** Returns up to {@code limit} cards that have a Claim, in ascending order, starting after the given card. */
    public List<CardId> cardsWithClaims(Optional<CardId> after, int limit) {
        return session.list(
                "SELECT DISTINCT card FROM resources WHERE type = 'Claim' AND card > ? ORDER BY card LIMIT ?",
                row -> new CardId(row.getString(1)),
                after.map(CardId::value).orElse(""),
                limit);
    }

    /** Returns the number of entries of a type on a card. */
    public long count(CardId card, String type) {
        return session.one(
                        "SELECT count(*) FROM resources WHERE card = ? AND type = ?",
                        row -> row.getLong(1),
                        card.value(),
                        type)
                .orElseThrow();
    }

    /**
     * Returns a page of a card's entries of the given type. The entries are sorted by version, and the page starts
     * after the version {@code after}.
     */
    public List<CurrentResourceVersion> ofCard(CardId card, String type, Version after, int limit) {
        return session.list(
                SELECT + "WHERE r.card = ? AND r.type = ? AND (r.ord, r.place) > (?, ?)"
                        + " ORDER BY r.ord, r.place LIMIT ?",
                CurrentResourceVersion.rows(session),
                card.value(),
                type,
                after.ord(),
                after.place(),
                limit);
    }

    /** Returns whether the per-card search index covers all of a card's entries of the given type. */
    public boolean hasKeys(CardId card, String type) {
        return !session.exists(
                "SELECT 1 FROM resources WHERE card = ? AND type = ? AND on_card = 0 LIMIT 1", card.value(), type);
    }

    /**
     * Returns a page of the entries whose search index keys are in a range. The entries are sorted by key, ascending or
     * descending, and then by version.
     *
     * @param startKey the key at which the page starts. An entry with exactly this key is included only if its version
     *     is greater than {@code after}.
     */
    public List<CurrentResourceVersion> sorted(
            GlobalIndexKeyBuilder.Range range, boolean descending, String startKey, Version after, int limit) {
        String sql = "FROM resource_keys k CROSS JOIN resources r WHERE r.ord = k.ord AND r.place = k.place"
                + " AND k.key >= ? AND k.key <= ? AND (k.key %s ? OR (k.ord, k.place) > (?, ?))"
                + " ORDER BY k.key%s, k.ord, k.place LIMIT ?";
        return session.list(
                "SELECT " + CurrentResourceVersion.COLUMNS + " "
                        + sql.formatted(descending ? "<" : ">", descending ? " DESC" : ""),
                CurrentResourceVersion.rows(session),
                descending ? range.start() : startKey,
                descending ? startKey : range.end(),
                startKey,
                after.ord(),
                after.place(),
                limit);
    }

    /**
     * Returns the entries that have a search index key in one of the given ranges, without duplicates.
     *
     * @param ranges ranges that {@link GlobalIndexKeyBuilder} has returned for a criterion
     * @param limit the maximum number of entries per range
     */
    public List<CurrentResourceVersion> findInRanges(List<GlobalIndexKeyBuilder.Range> ranges, int limit) {
        Map<Version, CurrentResourceVersion> found = new LinkedHashMap<>();
        for (GlobalIndexKeyBuilder.Range range : ranges) {
            new CrossCardScanner(session)
                    .inRange(range, limit)
                    .forEach(resource -> found.put(resource.version(), resource));
        }
        return new ArrayList<>(found.values());
    }

    /**
     * Returns the entries of a type that were modified after the given time, oldest first. The parameter {@code
     * version} breaks ties for paging: an entry that was modified at exactly that time is included if its version is
     * greater.
     */
    public List<CurrentResourceVersion> changedAfter(String type, long changed, Version version, int limit) {
        return new CrossCardScanner(session).inChangeOrder(type, /* descending= */ false, changed, version, limit);
    }

    /**
     * Returns the entries of a type that were modified before the given time, newest first. To support paging, an entry
     * that was modified at exactly that time is also included if its version is less than {@code version}.
     */
    public List<CurrentResourceVersion> changedBefore(String type, long changed, Version version, int limit) {
        return new CrossCardScanner(session).inChangeOrder(type, /* descending= */ true, changed, version, limit);
    }

    /** Returns the number of entries of a type. */
    public long count(String type) {
        return new CrossCardScanner(session).count(type);
    }

    /**
     * Returns whether more than {@code threshold} entries of a type were last modified in a period, without counting
     * them all. Both ends of the period are inclusive, and are given in epoch milliseconds.
     */
    public boolean hasMoreThan(String type, long from, long until, int threshold) {
        return new CrossCardScanner(session).hasMoreThan(type, from, until, threshold);
    }

    /** Returns the number of search index keys in the ranges. The count stops at {@code limit} for each range. */
    public long countKeys(List<GlobalIndexKeyBuilder.Range> ranges, int limit) {
        return ranges.stream()
                .mapToLong(range -> new CrossCardScanner(session).countKeys(range, limit))
                .sum();
    }

    /** Returns the content of the current version. */
    public Content content(CurrentResourceVersion resource) {
        return session.one(
                        "SELECT p.change_id, p.author, e.body FROM entries e JOIN proposals p ON p.ord = e.ord"
                                + " WHERE e.ord = ? AND e.place = ?",
                        row -> new Content(
                                new ChangeId(row.getString(1)),
                                resource.changed(),
                                new OrganizationId(row.getString(2)),
                                StoredBodyCodec.decode(row.getBytes(3))),
                        resource.version().ord(),
                        resource.version().place())
                .orElseThrow();
    }

    /** Returns the contents of all current versions of one type on a card, with a single query. */
    public Map<Version, Content> contents(CardId card, String type) {
        return session.map(
                "SELECT r.ord, r.place, p.change_id, r.changed, p.author, e.body"
                        + " FROM resources r CROSS JOIN entries e CROSS JOIN proposals p"
                        + " WHERE r.card = ? AND r.type = ? AND e.ord = r.ord AND e.place = r.place AND p.ord = r.ord",
                session.metered(card, type, row -> new Version(row.getLong(1), row.getInt(2))),
                row -> new Content(
                        new ChangeId(row.getString(3)),
                        row.getLong(4),
                        new OrganizationId(row.getString(5)),
                        StoredBodyCodec.decode(row.getBytes(6))),
                card.value(),
                type);
    }

    /** Returns the change that created this version. */
    public ChangeId change(CurrentResourceVersion resource) {
        return session.one(
                        "SELECT change_id FROM proposals WHERE ord = ?",
                        row -> new ChangeId(row.getString(1)),
                        resource.version().ord())
                .orElseThrow();
    }

    /** Returns the current version of each entry that the given change wrote. */
    public List<CurrentResourceVersion> changedBy(ChangeId change) {
        return session.list(
                SELECT + "JOIN entries e ON e.card = r.card AND e.id = r.id AND e.type = r.type"
                        + " JOIN proposals p ON p.ord = e.ord WHERE p.change_id = ? ORDER BY e.place",
                CurrentResourceVersion.rows(session),
                change.hex());
    }

    /**
     * Returns the time at which a change arrived at this organization, in epoch milliseconds. Arrival times are stored
     * only for the current version of each entry. If all entries of the change have been superseded, the change's Kafka
     * append time is returned instead.
     */
    public long arrivalTime(ChangeId change) {
        return session.one(
                        "SELECT COALESCE((SELECT MAX(r.changed) FROM resources r WHERE r.ord = p.ord), p.appended)"
                                + " FROM proposals p WHERE p.change_id = ?",
                        row -> row.getLong(1),
                        change.hex())
                .orElseThrow();
    }

    /**
     * Returns every committed version of an entry, newest first. The timestamp of the current version is its arrival
     * time at this organization. Older versions have their Kafka append time instead.
     */
    public List<Content> versions(CurrentResourceVersion resource) {
        return session.list(
                "SELECT p.change_id, CASE WHEN e.ord = ? THEN ? ELSE p.appended END, p.author, e.body FROM entries e"
                        + " JOIN proposals p ON p.ord = e.ord JOIN changes c ON c.change_id = p.change_id"
                        + " WHERE e.card = ? AND e.id = ? AND e.type = ? ORDER BY c.seq DESC, c.place DESC",
                row -> new Content(
                        new ChangeId(row.getString(1)),
                        row.getLong(2),
                        new OrganizationId(row.getString(3)),
                        StoredBodyCodec.decode(row.getBytes(4))),
                resource.version().ord(),
                resource.changed(),
                resource.card().value(),
                resource.id(),
                resource.type());
    }

    /** Returns whether more than one version of a resource has been committed. */
    public boolean hasSeveralVersions(CurrentResourceVersion resource) {
        return session.exists(
                "SELECT 1 FROM entries e JOIN proposals p ON p.ord = e.ord JOIN changes c ON c.change_id = p.change_id"
                        + " WHERE e.card = ? AND e.id = ? AND e.type = ? AND e.ord <> ?",
                resource.card().value(),
                resource.id(),
                resource.type(),
                resource.version().ord());
    }

    /** Returns the parsed content of the current version. Decimals keep their trailing zeros. */
    public JsonNode tree(CurrentResourceVersion resource) {
        return content(resource).tree();
    }
}
