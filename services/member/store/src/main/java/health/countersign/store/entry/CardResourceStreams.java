package health.countersign.store.entry;

import health.countersign.domain.Bytes;
import health.countersign.domain.CardId;
import health.countersign.fhir.search.GlobalIndexKeyBuilder.Range;
import health.countersign.store.content.StoredBodyCodec;
import health.countersign.store.engine.KeysetStream;
import health.countersign.store.engine.ReadMeter;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.engine.SqlSession.RowMapper;
import health.countersign.store.entry.CurrentResourceVersion.Version;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Gatherers;
import java.util.stream.Stream;

/**
 * Streams the resources of one card in batches, because a card can be larger than the heap. A stream must be consumed
 * within the session's transaction.
 */
public record CardResourceStreams(SqlSession session) {
    private static final int BATCH_SIZE = 1_000;
    private static final int BODY_BATCH_SIZE = 200;
    private static final Version FIRST = new Version(-1, 0);
    private static final String SELECT = "SELECT " + CurrentResourceVersion.COLUMNS;

    /** Adding 0 keeps the database from choosing the index of arrival times, which spans all cards. */
    private static final String NEXT_ON_CARD = " r.card = ? AND (r.type, r.ord, r.place) > (?, ?, ?)"
            + " AND r.changed + 0 >= ? ORDER BY r.type, r.ord, r.place LIMIT ?";

    /** A resource with the signed JSON of its current version. */
    public record ResourceWithBody(CurrentResourceVersion resource, Bytes body) {}

    private record KeyedResource(String key, CurrentResourceVersion resource) {}

    /** Returns all resources of a card, ordered by type and then by version. */
    public Stream<CurrentResourceVersion> all(CardId card) {
        return changedSince(card, Long.MIN_VALUE);
    }

    /** Works like {@link #all} for the resources that arrived at or after a time, given in epoch milliseconds. */
    public Stream<CurrentResourceVersion> changedSince(CardId card, long since) {
        return stream(card, since, Optional.empty());
    }

    /** Works like {@link #all}, but starts after the given resource, if there is one. */
    public Stream<CurrentResourceVersion> after(CardId card, Optional<CurrentResourceVersion> start) {
        return stream(card, Long.MIN_VALUE, start);
    }

    private Stream<CurrentResourceVersion> stream(CardId card, long since, Optional<CurrentResourceVersion> start) {
        RowMapper<CurrentResourceVersion> mapper =
                session.metered(card, ReadMeter.ALL_TYPES, CurrentResourceVersion.rows(session));
        return KeysetStream.of(
                BATCH_SIZE,
                last -> session.list(
                        SELECT + " FROM resources r WHERE" + NEXT_ON_CARD,
                        mapper,
                        nextOnCard(card, last.or(() -> start), since, BATCH_SIZE)));
    }

    /** Works like {@link #changedSince}, and also reads the bodies. */
    public Stream<ResourceWithBody> withBodies(CardId card, long since) {
        RowMapper<ResourceWithBody> mapper = session.metered(
                card,
                ReadMeter.ALL_TYPES,
                row -> new ResourceWithBody(
                        CurrentResourceVersion.rows(session).read(row), StoredBodyCodec.decode(row.getBytes("body"))));
        return KeysetStream.of(
                BODY_BATCH_SIZE,
                last -> session.list(
                        SELECT + ", (SELECT e.body FROM entries e WHERE e.ord = r.ord AND e.place = r.place) AS body"
                                + " FROM resources r WHERE" + NEXT_ON_CARD,
                        mapper,
                        nextOnCard(card, last.map(ResourceWithBody::resource), since, BODY_BATCH_SIZE)));
    }

    private static Object[] nextOnCard(CardId card, Optional<CurrentResourceVersion> last, long since, int limit) {
        Version after = last.map(CurrentResourceVersion::version).orElse(FIRST);
        String type = last.map(CurrentResourceVersion::type).orElse("");
        return new Object[] {card.value(), type, after.ord(), after.place(), since, limit};
    }

    /** Returns a card's resources of one type, ordered by version. */
    public Stream<CurrentResourceVersion> ofType(CardId card, String type) {
        RowMapper<CurrentResourceVersion> mapper = session.metered(card, type, CurrentResourceVersion.rows(session));
        return KeysetStream.of(BATCH_SIZE, last -> {
            Version after = last.map(CurrentResourceVersion::version).orElse(FIRST);
            return session.list(
                    SELECT + " FROM resources r WHERE r.card = ? AND r.type = ? AND (r.ord, r.place) > (?, ?)"
                            + " ORDER BY r.ord, r.place LIMIT ?",
                    mapper,
                    card.value(),
                    type,
                    after.ord(),
                    after.place(),
                    BATCH_SIZE);
        });
    }

    /** Returns the resources that have a key in one of the ranges of a card's index for a type, without duplicates. */
    public Stream<CurrentResourceVersion> inRanges(CardId card, String type, List<Range> ranges) {
        RowMapper<KeyedResource> mapper = session.metered(
                card,
                type,
                row -> new KeyedResource(
                        row.getString("key"),
                        CurrentResourceVersion.rows(session).read(row)));
        Set<Version> seen = new HashSet<>();
        return ranges.stream()
                .flatMap(range -> inRange(range, mapper))
                .map(KeyedResource::resource)
                .filter(resource -> seen.add(resource.version()));
    }

    private Stream<KeyedResource> inRange(Range range, RowMapper<KeyedResource> mapper) {
        return KeysetStream.of(BATCH_SIZE, last -> {
            Version after = last.map(row -> row.resource().version()).orElse(FIRST);
            return session.list(
                    SELECT + ", k.key FROM resource_keys k CROSS JOIN resources r"
                            + " WHERE r.ord = k.ord AND r.place = k.place AND (k.key, k.ord, k.place) > (?, ?, ?)"
                            + " AND k.key < ? ORDER BY k.key, k.ord, k.place LIMIT ?",
                    mapper,
                    last.map(KeyedResource::key).orElse(range.start()),
                    after.ord(),
                    after.place(),
                    range.end(),
                    BATCH_SIZE);
        });
    }

    /** Returns the resources of a type that have the given distinct FHIR ids, in any order. */
    public Stream<CurrentResourceVersion> named(String type, Stream<String> names) {
        return names.gather(Gatherers.windowFixed(BATCH_SIZE))
                .flatMap(batch -> {
                    List<CurrentResourceVersion> found = session.listIn(
                            SELECT + " FROM resources r WHERE r.name IN (%s)",
                            CurrentResourceVersion.rows(session),
                            batch.stream()
                                    .map(name -> SiteEntryNames.stored(session.site(), name))
                                    .toList());
                    // Across sites, entries have their global id.
                    Set<String> remaining = new HashSet<>(batch);
                    found.stream()
                            .filter(each -> each.type().equals(type))
                            .forEach(each -> remaining.remove(each.name()));
                    List<CurrentResourceVersion> others = session.listIn(
                            SELECT + " FROM resources r WHERE r.everywhere IN (%s)",
                            CurrentResourceVersion.rows(session),
                            List.copyOf(remaining));
                    return Stream.concat(found.stream(), others.stream());
                })
                .filter(resource -> resource.type().equals(type));
    }
}
