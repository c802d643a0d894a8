package health.countersign.store.entry;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.domain.CardId;
import health.countersign.rules.resource.EntryJoinPolicy;
import health.countersign.store.engine.SqlSession;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the stored entries to which the resources of an import may correspond, with few queries. */
public record ResourceKeyLookup(SqlSession session) {
    private static final int MAX_PER_ALIAS = 100;

    /** Returns the index key of an address by which a source has joined an entry. It is hashed to limit its length. */
    public static String aliasKey(String type, String address) {
        return "alias " + UUID.nameUUIDFromBytes((type + " " + address).getBytes(UTF_8));
    }

    /** Returns the keys of a resource for the table {@code resource_keys}. */
    static Stream<String> storedKeys(String type, JsonNode resource) {
        return EntryJoinPolicy.aliases(resource).values().stream().distinct().map(address -> aliasKey(type, address));
    }

    /** Returns the entries of all cards that a source has joined under an address. */
    public List<CurrentResourceVersion> withAlias(String type, String address) {
        return session.list(
                ResourceRepository.BY_KEY + " LIMIT ?",
                CurrentResourceVersion.rows(session),
                aliasKey(type, address),
                MAX_PER_ALIAS);
    }

    /** Returns the entry that a source has joined under an address, unless there are several. */
    public Optional<CurrentResourceVersion> onlyWithAlias(String type, String address) {
        return Optional.of(withAlias(type, address))
                .filter(found -> found.size() == 1)
                .map(List::getFirst);
    }

    /** Returns the entries of a card that have one of the index keys, by key. */
    public Map<String, List<CurrentResourceVersion>> onCard(CardId card, Set<String> keys) {
        // The concatenation keeps the database from starting with all resources of the card.
        return session
                .listIn(
                        "SELECT " + CurrentResourceVersion.COLUMNS + ", k.key FROM resource_keys k"
                                + " CROSS JOIN resources r WHERE r.ord = k.ord AND r.place = k.place"
                                + " AND r.card || '' = ? AND k.key IN (%s)",
                        row -> Map.entry(
                                row.getString("key"),
                                CurrentResourceVersion.rows(session).read(row)),
                        List.copyOf(keys),
                        card.value())
                .stream()
                .collect(Collectors.groupingBy(
                        Map.Entry::getKey, Collectors.mapping(Map.Entry::getValue, Collectors.toList())));
    }

    /**
     * Returns the entries of all cards that have one of the ids on their card, by id. No index has these ids, so the
     * query reads all rows of the type, and takes all ids at once.
     *
     * @param ids 1 to 30,000 ids
     */
    public Map<String, List<CurrentResourceVersion>> withIds(String type, Set<String> ids) {
        // The list is padded to a power of two, so that only a few statements must be prepared.
        int length = Integer.highestOneBit(2 * ids.size() - 1);
        Stream<String> padded =
                Stream.concat(ids.stream(), Stream.generate(() -> "")).limit(length);
        return session
                .list(
                        "SELECT " + CurrentResourceVersion.COLUMNS + " FROM resources r WHERE r.type = ? AND r.id IN (?"
                                + ", ?".repeat(length - 1) + ")",
                        CurrentResourceVersion.rows(session),
                        Stream.concat(Stream.of(type), padded).toArray())
                .stream()
                .collect(Collectors.groupingBy(CurrentResourceVersion::id));
    }
}
