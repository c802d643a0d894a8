package health.countersign.app.spill;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ScratchSpaceTest {
    @AutoClose
    private ScratchSpace space;

    @BeforeEach
    void create(@TempDir Path folder) {
        space = new ScratchSpace(folder);
    }

    @Test
    void arrayRetainsValuesAcrossGrowingAndFullSizeSegments() {
        MappedLongArray array = space.newArray();
        long length = 9_000_000;

        LongStream.iterate(0, i -> i < length, i -> i + 64).forEach(i -> array.set(i, i + 1));

        assertThat(LongStream.iterate(0, i -> i < length, i -> i + 64).filter(i -> array.get(i) != i + 1))
                .isEmpty();
        assertThat(array.get(1)).isZero();
        assertThat(array.get(10 * length)).isZero();
    }

    @Test
    void tableRetainsFirstValuesWhileItGrows() {
        MappedHashTable table = space.newTable();

        LongStream.rangeClosed(1, 10_000).forEach(i -> table.putIfAbsent("key " + i, i));

        assertThat(LongStream.rangeClosed(1, 10_000).filter(i -> table.putIfAbsent("key " + i, -1) != i))
                .isEmpty();
        assertThat(table.get("other")).isZero();
    }

    @Test
    void listCanBeUsedAsQueue() {
        MappedListTable lists = space.newLists();
        lists.add(7, 3);

        lists.stream(7).filter(value -> value > 0).forEach(value -> lists.add(7, value - 1));

        assertThat(lists.stream(7)).containsExactly(3L, 2L, 1L, 0L);
        assertThat(lists.stream(8)).isEmpty();
    }

    @Test
    void recordsAreReadAsWritten() {
        RecordFile records = space.newRecords();
        byte[] large = new byte[300_000];
        new Random(1).nextBytes(large);

        long first = records.appendBytes(large);
        long second = records.append(List.of("", "Müller"));

        assertThat(records.readBytes(first)).isEqualTo(large);
        assertThat(records.read(second)).containsExactly("", "Müller");
    }
}
