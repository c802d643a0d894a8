package health.countersign.gateway.hl7v2.map;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.List;
import org.apache.commons.io.IOUtils;
import org.apache.commons.io.function.Uncheck;

/**
 * Reads a mapping table from a text file in this package's classpath resources. Columns are separated by spaces. The
 * header row and lines that start with {@code #} are skipped.
 */
final class MappingTableReader {
    private MappingTableReader() {}

    static List<List<String>> read(String file) {
        return Uncheck.get(() -> IOUtils.toString(MappingTableReader.class.getResource(file), UTF_8))
                .lines()
                .filter(line -> !line.isBlank() && !line.startsWith("#"))
                .skip(1)
                .map(line -> List.of(line.strip().split(" +", -1)))
                .toList();
    }
}
