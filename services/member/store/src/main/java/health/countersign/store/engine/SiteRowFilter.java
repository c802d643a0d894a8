package health.countersign.store.engine;

import health.countersign.domain.SiteId;
import java.util.Arrays;
import java.util.Collections;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Rewrites queries so that they see only the rows of one site. It is row-level security for both databases: each table
 * that can lead to a patient is replaced with a filtered view, so searches, totals and the matching of writes cannot
 * reveal another site's data. The other tables are reached only through a card or a change that a view has returned.
 */
final class SiteRowFilter {
    /** Every placeholder in these conditions stands for the site. The alias {@code x} is the filtered table. */
    private static final String HELD = held("x.card");

    /** A restricted entry or a claim belongs to one site. The parties of a card share all other changes. */
    private static final String READABLE = "(p.site = ? OR"
            + " (NOT EXISTS (SELECT 1 FROM restricted_keys k WHERE k.change_id = p.change_id)"
            + " AND (p.section NOT IN ('billing', 'insurance')"
            + " OR NOT EXISTS (SELECT 1 FROM entries b WHERE b.ord = p.ord AND b.type <> 'Coverage'))))";

    private static final String CONTENT = HELD + " AND " + ofChange(READABLE);

    private static final Map<String, String> CONDITIONS = Map.ofEntries(
            Map.entry("cards", HELD),
            Map.entry("changes", HELD),
            Map.entry("proposals", HELD),
            Map.entry("pending_touches", HELD),
            Map.entry("missing_contents", HELD),
            Map.entry("partial_cards", HELD),
            Map.entry("restrictions", HELD),
            Map.entry("faults", HELD),
            Map.entry("entries", CONTENT),
            Map.entry("current_entries", CONTENT),
            Map.entry("resources", CONTENT),
            Map.entry("attachments", ofChange(held("p.card") + " AND " + READABLE)),
            Map.entry(
                    "restricted_keys",
                    "EXISTS (SELECT 1 FROM proposals p WHERE p.change_id = x.change_id AND p.site = ?)"),
            Map.entry("duplicate_candidates", HELD + " AND " + held("x.other")),
            Map.entry(
                    "remote_matches",
                    "EXISTS (SELECT 1 FROM site_cards s WHERE s.card = x.card AND s.site = ? AND s.cause = '')"),
            Map.entry("import_gaps", "x.id LIKE ? || ' %'"),
            Map.entry("read_records", "x.organization || '/' || x.subject LIKE ? || '/%'"));

    private static final Pattern TABLE =
            Pattern.compile("\\b(FROM|JOIN)\\s+(" + String.join("|", CONDITIONS.keySet()) + ")\\b");

    private static final Map<String, FilteredQuery> QUERIES = new ConcurrentHashMap<>();

    private SiteRowFilter() {}

    /** A rewritten query, whose first placeholders stand for the site. */
    record FilteredQuery(String sql, int sitePlaceholders) {
        Object[] arguments(SiteId site, Object[] own) {
            return Stream.concat(Collections.nCopies(sitePlaceholders, site.value()).stream(), Arrays.stream(own))
                    .toArray();
        }
    }

    static FilteredQuery apply(String query) {
        return QUERIES.computeIfAbsent(query, SiteRowFilter::rewrite);
    }

    private static FilteredQuery rewrite(String query) {
        String views = TABLE.matcher(query)
                .results()
                .map(match -> match.group(2))
                .distinct()
                .map(table -> "visible_%s AS NOT MATERIALIZED (SELECT * FROM %s x WHERE %s)"
                        .formatted(table, table, CONDITIONS.get(table)))
                .collect(Collectors.joining(", "));
        return new FilteredQuery(
                views.isEmpty()
                        ? query
                        : "WITH " + views + " " + TABLE.matcher(query).replaceAll("$1 visible_$2"),
                (int) views.chars().filter(character -> character == '?').count());
    }

    private static String held(String card) {
        return "EXISTS (SELECT 1 FROM site_cards s WHERE s.card = " + card + " AND s.site IN (?, ''))";
    }

    private static String ofChange(String condition) {
        return "EXISTS (SELECT 1 FROM proposals p WHERE p.ord = x.ord AND " + condition + ")";
    }
}
