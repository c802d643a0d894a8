package health.countersign.store.entry;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.LocalDate;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class VisitMonthKeysTest {
    private static final LocalDate DAY = LocalDate.of(2026, 3, 1);

    @ParameterizedTest
    @CsvSource({
        "finished, 2026-03-01, , true",
        "finished, 2026-02-28T23:00:00Z, , true",
        "finished, 2025-11-10, 2026-05-10, true",
        "finished, 2019-01-10, 2026-05-10, true",
        "in-progress, 2019-01-10, , true",
        "finished, 2019-01-10, +12026-01-01T00:00:00Z, true",
        "finished, 2026-01-10, , false",
        "finished, 2025-11-10, 2026-01-31, false",
        "finished, 2026-04-10, 2026-05-10, false"
    })
    void lookupOfADayFindsTheVisitsThatCanIncludeIt(String status, String start, String end, boolean isFound) {
        ObjectNode visit = JsonNodeFactory.instance.objectNode().put("status", status);
        ObjectNode period = visit.putObject("period").put("start", start);
        Optional.ofNullable(end).ifPresent(time -> period.put("end", time));

        Set<String> sought = VisitMonthKeys.overlapping(DAY, DAY);

        assertThat(VisitMonthKeys.of(visit).stream().anyMatch(sought::contains)).isEqualTo(isFound);
    }
}
