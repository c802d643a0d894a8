package health.countersign.validator.lane;

import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.domain.CanonicalJson;
import health.countersign.domain.ChangeId;
import health.countersign.platform.log.EventLog;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ChangeIdMultimapTest {
    private static final String KEY = "claim|card|key|";

    private final MemoryTable table = new MemoryTable();
    private final ChangeIdMultimap lists = new ChangeIdMultimap(table);

    @Test
    void everyTableEntryFitsInOneRecord() {
        table.put(KEY, hexes(0, ChangeIdMultimap.MAX_LISTED - 5));

        ids(ChangeIdMultimap.MAX_LISTED - 5, ChangeIdMultimap.MAX_LISTED + 20).forEach(id -> lists.add(KEY, id));
        lists.add(KEY, id(ChangeIdMultimap.MAX_LISTED + 7));

        assertThat(lists.of(KEY)).containsExactlyInAnyOrderElementsOf(ids(0, ChangeIdMultimap.MAX_LISTED + 20));
        table.scan("", (key, tree) -> assertThat(CanonicalJson.bytes(tree)).hasSizeLessThan(EventLog.MAX_RECORD_BYTES));
    }

    @Test
    void findsOverflowAfterRestart() {
        table.put(KEY, hexes(0, ChangeIdMultimap.MAX_LISTED));
        lists.add(KEY, id(-1));

        assertThat(new ChangeIdMultimap(table).of(KEY)).contains(id(-1));
    }

    @Test
    void readsAndModifiesOversizedLegacyList() {
        table.put(KEY, hexes(0, ChangeIdMultimap.MAX_LISTED + 10));

        lists.add(KEY, id(-1));
        lists.remove(KEY, id(3));

        assertThat(lists.of(KEY))
                .hasSize(ChangeIdMultimap.MAX_LISTED + 10)
                .contains(id(-1), id(ChangeIdMultimap.MAX_LISTED + 9))
                .doesNotContain(id(3));
    }

    @Test
    void storesShortListInLegacyFormat() {
        lists.add(KEY, id(1));
        lists.add(KEY, id(2));

        assertThat(table.get(KEY)).contains(List.of(id(1).hex(), id(2).hex()));
        assertThat(table.size()).isEqualTo(1);
    }

    @Test
    void removalLeavesNoTableEntries() {
        String other = "claim|card|other|";
        for (String key : List.of(KEY, other)) {
            table.put(key, hexes(0, ChangeIdMultimap.MAX_LISTED));
            ids(ChangeIdMultimap.MAX_LISTED, ChangeIdMultimap.MAX_LISTED + 3).forEach(id -> lists.add(key, id));
            table.put(key, hexes(0, 3));
        }

        ids(0, 3).forEach(id -> lists.remove(KEY, id));
        assertThat(lists.of(KEY)).hasSize(3);
        ids(ChangeIdMultimap.MAX_LISTED, ChangeIdMultimap.MAX_LISTED + 3).forEach(id -> lists.remove(KEY, id));
        assertThat(lists.of(other)).hasSize(6);
        lists.remove(other);

        assertThat(table.size()).isZero();
    }

    private static List<String> hexes(int from, int to) {
        return new ArrayList<>(ids(from, to).stream().map(ChangeId::hex).toList());
    }

    private static List<ChangeId> ids(int from, int to) {
        return IntStream.range(from, to).mapToObj(ChangeIdMultimapTest::id).toList();
    }

    private static ChangeId id(int number) {
        return new ChangeId("%064x".formatted(number));
    }
}
