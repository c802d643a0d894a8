package health.countersign.rules.resource;

import java.nio.charset.StandardCharsets;
import java.util.List;
import org.apache.commons.io.IOUtils;
import org.apache.commons.io.function.Uncheck;

/**
 * Reads a table from a resource file in this package. Comment lines start with {@code #}. The first other line is the
 * header, and the remaining lines are rows of whitespace-separated cells.
 */
final class TableFileReader {
    private TableFileReader() {}

    /** Returns the cells of each row. */
    static List<String[]> rows(String resource) {
        return Uncheck.get(() -> IOUtils.toString(TableFileReader.class.getResource(resource), StandardCharsets.UTF_8))
                .lines()
                .filter(line -> !line.startsWith("#"))
                .skip(1)
                .map(line -> line.split("\\s+"))
                .toList();
    }
}
