package health.countersign.store.entry;

import health.countersign.domain.CardId;
import health.countersign.store.engine.KeysetStream;
import health.countersign.store.engine.ReadMeter;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.entry.CurrentResourceVersion.Version;
import health.countersign.store.entry.EntryTable.EntryVersion;
import health.countersign.store.entry.EntryTable.LiveVersion;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.Stream;

/**
 * Reads the latest version of a card's entries, whether it is committed or undecided. A stream reads the card in
 * batches, and must be consumed within the session's transaction.
 */
public record LatestEntryReader(SqlSession session, CardId card) {
    private static final int NAME_BATCH_SIZE = 1_000;
    private static final int BODY_BATCH_SIZE = 128;

    /**
     * The latest version of an entry.
     *
     * @param firstProposed the oldest undecided version, if the entry has no committed one
     */
    public record LatestEntry(EntryVersion version, Optional<Version> firstProposed) {}

    /** The type and the id of an entry. */
    public record EntryName(String type, String id) {
        static EntryName of(EntryVersion version) {
            return new EntryName(version.type(), version.id());
        }
    }

    /** Returns the entries of any type that have one of the given distinct ids. */
    public List<LatestEntry> withIds(List<String> ids) {
        Map<EntryName, List<LiveVersion>> versions = new LinkedHashMap<>();
        for (LiveVersion live : new EntryTable(session).liveVersions(card, ids, true)) {
            versions.computeIfAbsent(EntryName.of(live.version()), first -> new ArrayList<>())
                    .add(live);
        }
        return versions.values().stream().map(LatestEntryReader::latest).toList();
    }

    private static LatestEntry latest(List<LiveVersion> oldestFirst) {
        List<LiveVersion> proposed =
                oldestFirst.stream().filter(LiveVersion::proposed).toList();
        LiveVersion first = oldestFirst.getFirst();
        return new LatestEntry(
                proposed.isEmpty() ? first.version() : proposed.getLast().version(),
                proposed.size() < oldestFirst.size()
                        ? Optional.empty()
                        : Optional.of(new Version(first.ord(), first.version().position())));
    }

    /** Streams the entries of some types in batches, ordered by id. */
    public Stream<List<LatestEntry>> batches(Predicate<String> types) {
        AtomicInteger count = new AtomicInteger();
        return names("")
                .filter(name -> types.test(name.type()))
                .gather(Gatherers.windowFixed(BODY_BATCH_SIZE))
                .map(names -> {
                    session.meter().onRows(card, ReadMeter.ALL_TYPES, count.addAndGet(names.size()));
                    Set<EntryName> wanted = Set.copyOf(names);
                    return withIds(names.stream().map(EntryName::id).distinct().toList()).stream()
                            .filter(entry -> wanted.contains(EntryName.of(entry.version())))
                            .toList();
                });
    }

    /**
     * Returns the ids on this card of the entries that have one of the given global ids.
     *
     * @param unindexed supplies the result of {@link #unindexedIds}, and is called only if the index lacks an id
     */
    public List<String> idsOf(Set<String> globalIds, Supplier<Map<String, String>> unindexed) {
        Set<String> unknown = new HashSet<>(globalIds);
        List<String> ids = new ArrayList<>();
        for (CurrentResourceVersion resource : session.listIn(
                "SELECT " + CurrentResourceVersion.COLUMNS + " FROM resources r WHERE r.everywhere IN (%s)",
                CurrentResourceVersion.rows(session),
                List.copyOf(globalIds))) {
            unknown.remove(FhirIdAndSearchIndex.globalId(resource.card(), resource.type(), resource.id()));
            if (resource.card().equals(card)) {
                ids.add(resource.id());
            }
        }
        // The index has only the committed entries.
        if (!unknown.isEmpty()) {
            Map<String, String> others = unindexed.get();
            unknown.stream().filter(others::containsKey).map(others::get).forEach(ids::add);
        }
        return ids;
    }

    /** Scans the card for the entries that the index lacks, and returns their ids by their global ids. */
    public Map<String, String> unindexedIds() {
        return names(" AND NOT EXISTS (SELECT 1 FROM resources r WHERE r.card = e.card AND r.id = e.id"
                        + " AND r.type = e.type AND r.everywhere IS NOT NULL)")
                .collect(Collectors.toMap(
                        name -> FhirIdAndSearchIndex.globalId(card, name.type(), name.id()), EntryName::id));
    }

    /** Streams the names of the entries that any change has written, regardless of its outcome. */
    private Stream<EntryName> names(String condition) {
        return KeysetStream.of(
                NAME_BATCH_SIZE,
                last -> session.list(
                        "SELECT DISTINCT id, type FROM entries e WHERE card = ? AND (id, type) > (?, ?)" + condition
                                + " ORDER BY id, type LIMIT ?",
                        row -> new EntryName(row.getString(2), row.getString(1)),
                        card.value(),
                        last.map(EntryName::id).orElse(""),
                        last.map(EntryName::type).orElse(""),
                        NAME_BATCH_SIZE));
    }
}
