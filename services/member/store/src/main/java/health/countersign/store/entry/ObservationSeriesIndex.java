package health.countersign.store.entry;

import health.countersign.domain.CardId;
import health.countersign.domain.ChangeId;
import health.countersign.domain.OrganizationId;
import health.countersign.fhir.search.ObservationSeriesKey;
import health.countersign.store.content.StoredBodyCodec;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.entry.CurrentResourceVersion.Version;
import health.countersign.store.entry.ResourceRepository.Content;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the Observations of a card by their {@link ObservationSeriesKey}, without reading the older ones. An instance
 * serves one read, and reports the rows of all its queries together to the session's meter.
 */
public final class ObservationSeriesIndex {
    static final int PAGE_SIZE = 32;

    /** Sorts before every version, so that a page which starts below it has only smaller keys. */
    static final Version NO_VERSION = new Version(-1, 0);

    private static final int BATCH_SIZE = 500;
    private static final String AFTER_ALL_KEYS = "~";
    private static final String SELECT = "SELECT " + CurrentResourceVersion.COLUMNS
            + ", r.series, p.change_id, p.author, e.body FROM resources r CROSS JOIN entries e CROSS JOIN proposals p"
            + " WHERE e.ord = r.ord AND e.place = r.place AND p.ord = r.ord AND ";
    private static final String UNINDEXED = "r.type = 'Observation' AND r.series = ''";

    private final SqlSession session;
    private final Map<CardId, SqlSession.RowMapper<Row>> mappers = new HashMap<>();

    /**
     * One stored Observation.
     *
     * @param content decompresses the body, which most rows of a page never need
     */
    public record Row(CurrentResourceVersion entry, String key, Supplier<Content> content) {
        private static Row of(SqlSession session, ResultSet row) throws SQLException {
            CurrentResourceVersion entry = CurrentResourceVersion.rows(session).read(row);
            ChangeId change = new ChangeId(row.getString(10));
            OrganizationId author = new OrganizationId(row.getString(11));
            byte[] body = row.getBytes(12);
            return new Row(
                    entry,
                    row.getString(9),
                    () -> new Content(change, entry.changed(), author, StoredBodyCodec.decode(body)));
        }
    }

    public ObservationSeriesIndex(SqlSession session) {
        this.session = session;
    }

    /** Returns the series of a card. It takes at most one query for each series, however long the series is. */
    public List<ObservationSeries> seriesOf(CardId card) {
        List<ObservationSeries> all = new ArrayList<>();
        String below = AFTER_ALL_KEYS;
        boolean isFull = true;
        while (isFull) {
            List<Row> page = page(card, below, NO_VERSION);
            isFull = page.size() == PAGE_SIZE;
            LinkedHashMap<String, List<Row>> bySeries = page.stream()
                    .collect(Collectors.groupingBy(
                            row -> ObservationSeriesKey.seriesOf(row.key()), LinkedHashMap::new, Collectors.toList()));
            for (var series : bySeries.entrySet()) {
                below = series.getKey();
                boolean mayContinue =
                        isFull && below.equals(bySeries.lastEntry().getKey());
                all.add(new ObservationSeries(this, series.getValue(), mayContinue));
            }
        }
        return all;
    }

    /**
     * Returns the Observations of a card that are in no series. They include those that a replica of the previous
     * release has stored since this service started.
     */
    public List<Row> withoutSeries(CardId card) {
        SqlSession.RowMapper<Row> mapper = mapperOf(card);
        return Stream.of("r.series > '' AND r.series = '" + ObservationSeriesKey.NO_SERIES + "'", UNINDEXED)
                .flatMap(condition ->
                        session.list(SELECT + "r.card = ? AND " + condition, mapper, card.value()).stream())
                .toList();
    }

    /** Returns up to {@link #PAGE_SIZE} Observations of any series below a position, in descending order. */
    List<Row> page(CardId card, String key, Version version) {
        // With the limit as a parameter, PostgreSQL's generic plan follows the index instead of sorting the card.
        return session
                .listByKey(
                        SELECT + "r.card = ? AND r.series > '' AND (r.series, r.ord, r.place) < (?, ?, ?)"
                                + " ORDER BY r.series DESC, r.ord DESC, r.place DESC LIMIT ?",
                        mapperOf(card),
                        card.value(),
                        key,
                        version.ord(),
                        version.place(),
                        PAGE_SIZE)
                .stream()
                .filter(row -> !row.key().equals(ObservationSeriesKey.NO_SERIES))
                .toList();
    }

    private SqlSession.RowMapper<Row> mapperOf(CardId card) {
        return mappers.computeIfAbsent(card, any -> session.metered(card, "Observation", row -> Row.of(session, row)));
    }

    /**
     * Indexes the next batch of Observations that release 0.5.0 or earlier stored.
     *
     * @return whether more Observations may remain to be indexed
     */
    boolean catchUp() {
        List<Row> batch = session.list(SELECT + UNINDEXED + " LIMIT ?", row -> Row.of(session, row), BATCH_SIZE);
        session.updateEach(
                "UPDATE resources SET series = ? WHERE ord = ? AND place = ?",
                batch.stream()
                        .map(row -> new Object[] {
                            ObservationSeriesKey.of(FhirIdAndSearchIndex.read(
                                    row.content().get().body())),
                            row.entry().version().ord(),
                            row.entry().version().place()
                        })
                        .toList());
        return batch.size() == BATCH_SIZE;
    }
}
