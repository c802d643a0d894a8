package health.countersign.lab.load;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.LinkedHashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;

class WorkCountsTest {

    @Test
    void dividesKnownCountsByTheItemsAndMarksUnknownOnes() {
        Map<String, Map<WorkKind, Double>> counts = new LinkedHashMap<>();
        counts.put("clinic", WorkKind.parse("""
        # TYPE countersign_database_syncs_total counter
        countersign_database_syncs_total 25.0
        countersign_allocated_bytes_total 1.5E7
        """));
        counts.put("insurer", Map.of(WorkKind.SYNCS, 5.0));

        assertThat(new WorkCounts(counts).lines(10, "change"))
                .map(line -> line.strip().replaceAll(" +", " "))
                .endsWith(
                        "clinic - - 2.50 - - - - - 1,500,000",
                        "insurer - - 0.50 - - - - - -",
                        "total - - 3.00 - - - - - 1,500,000");
    }
}
