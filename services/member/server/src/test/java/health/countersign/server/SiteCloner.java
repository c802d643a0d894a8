package health.countersign.server;

import static health.countersign.platform.http.JsonTemplates.json;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.domain.CardId;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.SiteId;
import health.countersign.rules.resource.FhirJsonCodec;
import health.countersign.rules.resource.Site;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.entry.SearchIndexEntry;
import io.vertx.core.json.JsonObject;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.stream.Collectors;

/**
 * Fills a host's PostgreSQL store with copies of its first site, because signing 100,000 patients would take too long.
 * It copies the tables that searches and charts read. Each copy gets its own ids, directory entry and demographics.
 */
record SiteCloner(SqlSession session, OrganizationId host, int sites) {
    /** The family name of each site's first patient. */
    static final String COMMON_NAME = "Smith";

    private static final int ORDS_PER_SITE = 1_000;
    private static final int RARE_NAMES = 20_000;
    private static final int BIRTH_DATES = 90 * 365;
    private static final String OF_SITE = "x.card IN (SELECT card FROM site_cards WHERE site LIKE '%/site-0')";
    private static final String CLINICAL = OF_SITE + " AND x.type <> 'Patient'";

    /** Combines four hex digits of an id with the number of the copy by an exclusive or, as {@link #card} does. */
    private static final String COPIED_ID = "overlay(%1$s PLACING"
            + " lpad(to_hex(CAST(CAST('x' || substr(%1$s, 10, 4) AS BIT(16)) AS INTEGER) # n), 4, '0') FROM 10)";

    private static final Map<String, String> COPIED_ROWS = Map.of(
            "cards", OF_SITE,
            "proposals", OF_SITE,
            "signed_proposals", "x.ord IN (SELECT ord FROM proposals x WHERE " + OF_SITE + ")",
            "changes", OF_SITE,
            "site_cards", OF_SITE,
            "entries", CLINICAL,
            "current_entries", CLINICAL,
            "resources", CLINICAL,
            "resource_keys", "(x.ord, x.place) IN (SELECT ord, place FROM resources x WHERE " + CLINICAL + ")");

    /** The position of an entry that is generated for each copy. */
    private record Position(long ord, int place, CardId card) {}

    static String name(int site) {
        return "site-" + site;
    }

    /** Returns a patient. All sites use the same record numbers, each in its own identifier system. */
    static JsonObject patient(OrganizationId host, int site, int number) {
        Random random = new Random(Objects.hash(host.value(), site, number) * 0x9E3779B97F4A7C15L);
        // The frequency of a name is inversely proportional to its rank.
        String family = number == 0 ? COMMON_NAME : word((int) Math.pow(RARE_NAMES, random.nextDouble()));
        return json(
                "{resourceType: 'Patient', id: ?, identifier: [{system: ?, value: ?}],"
                        + " name: [{family: ?, given: [?]}], birthDate: ?}",
                "p" + number,
                "urn:mrn:%s:%s".formatted(host, name(site)),
                String.valueOf(1_000 + number),
                family,
                word(RARE_NAMES + random.nextInt(500)),
                LocalDate.of(1935, 1, 1).plusDays(random.nextInt(BIRTH_DATES)).toString());
    }

    private static String word(int rank) {
        return new Random(rank * 0x9E3779B97F4A7C15L)
                .ints(7, 'a', 'z' + 1)
                .mapToObj(Character::toString)
                .collect(Collectors.joining());
    }

    /** Returns the id that a card of the first site has in a copy. */
    static CardId card(CardId original, int site) {
        String id = original.value();
        int digits = HexFormat.fromHexDigits(id, 9, 13) ^ site;
        return new CardId("%s%04x%s".formatted(id.substring(0, 9), digits, id.substring(13)));
    }

    void fill() {
        Map<String, Position> patients = positions("Patient");
        Position listing = positions(Site.TYPE).get(Site.entryId(new SiteId(host, name(0))));
        COPIED_ROWS.forEach(this::copy);
        for (int site = 1; site < sites; site++) {
            Map<Position, JsonNode> generated = new LinkedHashMap<>();
            generated.put(
                    new Position(listing.ord(), site, listing.card()),
                    new Site(new SiteId(host, name(site)), "Practice " + site).entry());
            for (int number = 0; number < patients.size(); number++) {
                Position original = patients.get("p" + number);
                generated.put(
                        new Position(
                                original.ord() + (long) site * ORDS_PER_SITE,
                                original.place(),
                                card(original.card(), site)),
                        FhirJsonCodec.read(
                                patient(host, site, number).toBuffer().getBytes()));
            }
            insert(site, generated);
        }
    }

    private Map<String, Position> positions(String type) {
        return session.map(
                "SELECT id, ord, place, card FROM resources WHERE type = ? AND name LIKE '%site-0%'",
                row -> row.getString(1),
                row -> new Position(row.getLong(2), row.getInt(3), new CardId(row.getString(4))),
                type);
    }

    private void copy(String table, String condition) {
        List<String> columns = session.list(
                "SELECT column_name FROM information_schema.columns"
                        + " WHERE table_schema = current_schema AND table_name = ?",
                row -> row.getString(1),
                table);
        String values = columns.stream()
                .map(column -> switch (column) {
                    case "card", "change_id", "everywhere" -> COPIED_ID.formatted(column);
                    case "key" ->
                        "CASE WHEN key ~ '^[0-9a-f]{8}-' THEN %s ELSE key END".formatted(COPIED_ID.formatted(column));
                    case "site", "name" -> "replace(%s, 'site-0', 'site-' || n)".formatted(column);
                    case "ord" -> "ord + n * " + ORDS_PER_SITE;
                    case "listed" -> table.equals("entries") ? column : "ord + n * " + ORDS_PER_SITE;
                    case "changed" -> "changed - CAST(random() * 1e10 AS BIGINT)";
                    default -> column;
                })
                .collect(Collectors.joining(", "));
        session.update(
                ("WITH originals AS MATERIALIZED (SELECT * FROM %1$s x WHERE %2$s)"
                                + " INSERT INTO %1$s (%3$s) SELECT %4$s FROM originals, generate_series(1, ?) n")
                        .formatted(table, condition, String.join(", ", columns), values),
                sites - 1);
    }

    private void insert(int site, Map<Position, JsonNode> generated) {
        List<Object[]> entries = new ArrayList<>();
        List<Object[]> resources = new ArrayList<>();
        List<Object[]> keys = new ArrayList<>();
        generated.forEach((at, resource) -> {
            String type = resource.path("resourceType").asText();
            String id = resource.path("id").asText();
            String name = at.card().isDirectory() ? id : name(site) + "/" + id;
            SearchIndexEntry index = SearchIndexEntry.of(at.card(), type, id, resource);
            entries.add(
                    new Object[] {at.ord(), at.place(), at.card().value(), type, id, FhirJsonCodec.bytes(resource)});
            resources.add(new Object[] {
                at.ord(), at.place(), at.card().value(), type, id, name, index.search(), index.globalId()
            });
            index.keys().stream().distinct().forEach(key -> keys.add(new Object[] {key, at.ord(), at.place()}));
        });
        session.updateEach(
                "INSERT INTO entries (ord, place, card, type, id, body, section, listed)"
                        + " VALUES (?, ?, ?, ?, ?, ?, 'identity', 1)",
                entries);
        session.updateEach(
                "INSERT INTO current_entries (ord, listed, place, card, type, id, section)"
                        + " VALUES (?, ?, ?, ?, ?, ?, 'identity')",
                entries.stream()
                        .map(row -> new Object[] {row[0], row[0], row[1], row[2], row[3], row[4]})
                        .toList());
        session.updateEach(
                "INSERT INTO resources (ord, place, card, type, id, name, search, everywhere, height, on_card, edition,"
                        + " tracked, compared, match_indexed) VALUES (?, ?, ?, ?, ?, ?, ?, ?, 1, 1, 2, 1, 1, 1)",
                resources);
        session.updateEach("INSERT INTO resource_keys (key, ord, place) VALUES (?, ?, ?)", keys);
    }
}
