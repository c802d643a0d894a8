package health.countersign.store.entry;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.domain.CardId;
import health.countersign.rules.LookupKeys;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.entry.CurrentResourceVersion.Version;
import health.countersign.store.entry.EntryTable.EntryVersion;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Finds the committed billing entries of a card by their {@link LookupKeys}, and its Encounters by their {@link
 * VisitMonthKeys}, without reading the card's other entries. The index has only hashes of the keys, so the caller must
 * check each entry that it finds.
 */
public record LookupKeyIndex(SqlSession session, CardId card) {
    private static final Set<String> BILLING_TYPES = Set.of(
            "Account",
            "ChargeItem",
            "Claim",
            "ClaimResponse",
            "ExplanationOfBenefit",
            "Invoice",
            "PaymentNotice",
            "PaymentReconciliation");

    /** The condition of the partial index {@code resources_without_lookup_keys}. */
    private static final String LACKS_KEYS = "r.edition < 2 AND r.type IN ('Account', 'ChargeItem', 'Claim',"
            + " 'ClaimResponse', 'Encounter', 'ExplanationOfBenefit', 'Invoice', 'PaymentNotice',"
            + " 'PaymentReconciliation')";

    private static final String WITHOUT_KEYS = "r.card = ? AND r.type = ? AND " + LACKS_KEYS;
    private static final String COLUMNS = "SELECT p.change_id, e.place, e.section, e.type, e.id, e.body";
    private static final String AND_CONTENT = " CROSS JOIN entries e CROSS JOIN proposals p"
            + " WHERE e.ord = r.ord AND e.place = r.place AND p.ord = r.ord AND ";

    /** Has the service index the entries that an earlier release has stored. */
    public static void requestMissingKeys(SqlSession session) {
        session.update("UPDATE resources AS r SET edition = 0 WHERE " + LACKS_KEYS);
    }

    /** Returns whether the index can answer a lookup by {@link LookupKeys}. It omits the key of a whole type. */
    public static boolean covers(String type, Set<String> keys) {
        return BILLING_TYPES.contains(type) && !keys.contains(LookupKeys.ofType(type));
    }

    /** Returns the keys of a resource for the table {@code resource_keys}. */
    static Stream<String> storedKeys(CardId card, String type, JsonNode resource) {
        Set<String> keys = BILLING_TYPES.contains(type)
                ? LookupKeys.of(resource)
                : (type.equals("Encounter") ? VisitMonthKeys.of(resource) : Set.of());
        return keys.stream().filter(key -> !key.equals(LookupKeys.ofType(type))).map(key -> storedKey(card, type, key));
    }

    private static String storedKey(CardId card, String type, String key) {
        return card.value() + " #" + Integer.toHexString((type + key).hashCode());
    }

    /** Returns the current versions that may have one of the keys, in the order in which they were proposed. */
    public List<EntryVersion> find(String type, Set<String> keys) {
        List<Map.Entry<Version, EntryVersion>> found = new ArrayList<>(session.listIn(
                COLUMNS + ", r.ord FROM resource_keys k CROSS JOIN resources r" + AND_CONTENT
                        + "r.ord = k.ord AND r.place = k.place AND r.type = ? AND k.key IN (%s)",
                LookupKeyIndex::row,
                keys.stream().map(key -> storedKey(card, type, key)).distinct().toList(),
                type));
        if (hasEntriesWithoutKeys(type)) {
            found.addAll(session.list(
                    COLUMNS + ", r.ord FROM resources r" + AND_CONTENT + WITHOUT_KEYS,
                    LookupKeyIndex::row,
                    card.value(),
                    type));
        }
        Map<Version, EntryVersion> distinct = new TreeMap<>();
        found.forEach(each -> distinct.put(each.getKey(), each.getValue()));
        return List.copyOf(distinct.values());
    }

    private static Map.Entry<Version, EntryVersion> row(ResultSet row) throws SQLException {
        EntryVersion entry = EntryTable.row(row);
        return Map.entry(new Version(row.getLong("ord"), entry.position()), entry);
    }

    /** Returns false if no current version has the key. This reads no content. */
    public boolean mayContain(String type, String key) {
        return hasEntriesWithoutKeys(type)
                || session.exists(
                        "SELECT 1 FROM resource_keys k CROSS JOIN resources r"
                                + " WHERE r.ord = k.ord AND r.place = k.place AND k.key = ? LIMIT 1",
                        storedKey(card, type, key));
    }

    private boolean hasEntriesWithoutKeys(String type) {
        return session.oneRepeated(
                        "SELECT 1 FROM resources r WHERE " + WITHOUT_KEYS + " LIMIT 1", row -> true, card.value(), type)
                .isPresent();
    }

    /** Returns the id on the card of the committed entry that has a global id. */
    public Optional<String> findId(String type, String globalId) {
        return session
                .listByKey(
                        "SELECT card, id FROM resources WHERE everywhere = ? AND type = ?",
                        row -> Map.entry(row.getString(1), row.getString(2)),
                        globalId,
                        type)
                .stream()
                .filter(found -> found.getKey().equals(card.value()))
                .map(Map.Entry::getValue)
                .findFirst();
    }
}
