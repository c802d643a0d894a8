package health.countersign.claims.report;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import org.junit.jupiter.api.Test;

class SpreadsheetCsvTest {
    @Test
    void textIsNeverAFormulaAndNumbersStayNumbers() {
        ObjectNode row = JsonNodeFactory.instance
                .objectNode()
                .put("a", "=1+1")
                .put("b", "x;@SUM(\"y\")")
                .put("c", -5)
                .put("d", "Anne-Marie, Jr.");

        assertThat(new SpreadsheetCsv(List.of("a", "b", "c", "d")).line(row))
                .isEqualTo("\"'=1+1\",\"x;'@SUM(\"\"y\"\")\",-5,\"Anne-Marie, Jr.\"\r\n");
    }
}
