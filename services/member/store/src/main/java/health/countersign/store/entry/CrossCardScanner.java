package health.countersign.store.entry;

import health.countersign.fhir.search.GlobalIndexKeyBuilder;
import health.countersign.fhir.search.GlobalIndexKeyBuilder.Range;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.entry.CurrentResourceVersion.Version;
import java.util.List;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.stream.Stream;

/**
 * Runs the queries of {@link ResourceRepository} that span all cards. Their indexes contain the resources of all sites,
 * so a site's query starts from the site's own cards if that reads fewer rows. The databases cannot make this choice
 * from their statistics. It affects only the speed: the session filters the rows in both cases.
 */
record CrossCardScanner(SqlSession session) {
    private static final String SELECT = "SELECT " + CurrentResourceVersion.COLUMNS;

    /** CROSS JOIN makes SQLite start with the cards. */
    private static final String OF_SITE = " FROM (SELECT DISTINCT card FROM site_cards WHERE site IN (?, '')) own"
            + " CROSS JOIN resources r WHERE r.card = own.card AND r.type = ?";

    private static final String OF_ALL = " FROM resources r WHERE r.type = ?";

    /** Adding 0 keeps the database from choosing the index of arrival times. */
    private static final String UNINDEXED_TIME = "r.changed + 0";

    private static final String TIME = "r.changed";
    private static final int FIRST_PROBE = 100;
    private static final int PROBE_FACTOR = 10;

    /** A site with more resources of a type uses the index, because sorting them for each page would take too long. */
    private static final int MAX_SITE_ROWS = 100_000;

    List<CurrentResourceVersion> inRange(Range range, int limit) {
        String type = GlobalIndexKeyBuilder.typeOf(range);
        if (startsAtSite(type, rows -> countKeys(range, rows + 1) > rows)) {
            // IS TRUE makes PostgreSQL hash the keys once, instead of joining each of them with its resource.
            return listOfSite(
                    SELECT + OF_SITE + " AND ((r.ord + 0, r.place + 0) IN"
                            + " (SELECT ord, place FROM resource_keys WHERE key >= ? AND key < ?)) IS TRUE LIMIT ?",
                    CurrentResourceVersion.rows(session),
                    type,
                    range.start(),
                    range.end(),
                    limit);
        }
        return session.list(
                SELECT + " FROM resources r JOIN resource_keys k ON k.ord = r.ord AND k.place = r.place"
                        + " WHERE k.key >= ? AND k.key < ? LIMIT ?",
                CurrentResourceVersion.rows(session),
                range.start(),
                range.end(),
                limit);
    }

    /** Counts the keys of all sites in a range, up to a limit. */
    long countKeys(Range range, int limit) {
        return session.one(
                        "SELECT count(*) FROM (SELECT 1 FROM resource_keys WHERE key >= ? AND key < ? LIMIT ?) counted",
                        row -> row.getLong(1),
                        range.start(),
                        range.end(),
                        limit)
                .orElseThrow();
    }

    /** Returns the resources that follow a time and a version, in ascending or descending order of both. */
    List<CurrentResourceVersion> inChangeOrder(
            String type, boolean descending, long changed, Version version, int limit) {
        boolean atSite = startsAtSite(type, descending ? 0 : changed, descending ? changed : Long.MAX_VALUE);
        String page = " AND (%1$s, r.ord, r.place) %2$s (?, ?, ?) ORDER BY %1$s%3$s, r.ord%3$s, r.place%3$s LIMIT ?"
                .formatted(atSite ? UNINDEXED_TIME : TIME, descending ? "<" : ">", descending ? " DESC" : "");
        Object[] arguments = {type, changed, version.ord(), version.place(), limit};
        return atSite
                ? listOfSite(SELECT + OF_SITE + page, CurrentResourceVersion.rows(session), arguments)
                : session.list(SELECT + OF_ALL + page, CurrentResourceVersion.rows(session), arguments);
    }

    long count(String type) {
        SqlSession.RowMapper<Long> count = row -> row.getLong(1);
        return (session.site().isPresent()
                        ? listOfSite("SELECT count(*)" + OF_SITE, count, type)
                        : session.list("SELECT count(*)" + OF_ALL, count, type))
                .getFirst();
    }

    boolean hasMoreThan(String type, long from, long until, int threshold) {
        if (startsAtSite(type, from, until)) {
            String sql = "SELECT 1" + OF_SITE + " AND " + UNINDEXED_TIME + " BETWEEN ? AND ? LIMIT 1 OFFSET ?";
            return !listOfSite(sql, _ -> true, type, from, until, threshold).isEmpty();
        }
        return indexHasMoreThan(type, from, until, threshold);
    }

    private boolean indexHasMoreThan(String type, long from, long until, int threshold) {
        return session.exists(
                "SELECT 1" + OF_ALL + " AND r.changed BETWEEN ? AND ? ORDER BY r.changed LIMIT 1 OFFSET ?",
                type,
                from,
                until,
                threshold);
    }

    private boolean startsAtSite(String type, long from, long until) {
        return startsAtSite(
                type, rows -> session.asSite(Optional.empty(), _ -> indexHasMoreThan(type, from, until, rows)));
    }

    /** Counts both choices up to a growing limit, so that the effort depends on the smaller one. */
    private boolean startsAtSite(String type, IntPredicate indexHasMoreThan) {
        if (session.site().isEmpty()) {
            return false;
        }
        for (int rows = FIRST_PROBE; rows <= MAX_SITE_ROWS && indexHasMoreThan.test(rows); rows *= PROBE_FACTOR) {
            if (!siteHasMoreThan(type, rows)) {
                return true;
            }
        }
        return false;
    }

    /** Counts without the site's filter, so that the query reads only indexes. */
    private boolean siteHasMoreThan(String type, int rows) {
        String site = session.site().orElseThrow().value();
        return !session.asSite(
                        Optional.empty(),
                        all -> all.listByKey("SELECT 1" + OF_SITE + " LIMIT 1 OFFSET ?", _ -> true, site, type, rows))
                .isEmpty();
    }

    private <T> List<T> listOfSite(String sql, SqlSession.RowMapper<T> row, Object... arguments) {
        String site = session.site().orElseThrow().value();
        return session.listByKey(
                sql, row, Stream.concat(Stream.of(site), Stream.of(arguments)).toArray());
    }
}
