package health.countersign.lab.canary;

import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.lab.leak.RouteAccessTable;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.commons.io.FileUtils;
import org.junit.jupiter.api.Test;

/** Checks, without starting a consortium, that {@link CanaryIT} covers every route and every table. */
class CanaryCoverageTest {
    private static final Pattern TABLE =
            Pattern.compile("(?i)(?:CREATE (?:VIRTUAL )?TABLE (?:IF NOT EXISTS )?|ALTER TABLE \\w+ RENAME TO )(\\w+)");

    /** {@code RouteAccessTableTest} compares the routes with the OpenAPI documents and the capability statement. */
    @Test
    void everyRouteHasAProbeOrAReasonForHavingNone() {
        assertThat(RouteProbe.coveredRoutes())
                .as("the routes in routes.txt")
                .containsExactlyInAnyOrderElementsOf(
                        RouteAccessTable.rows().stream().map(RouteProbe::name).toList());
        assertThat(RouteProbe.all()).isNotEmpty();
    }

    @Test
    void everyTableOfEverySchemaHasAnEncoding() throws IOException {
        List<String> tables = new ArrayList<>();
        for (String modules : List.of("../../common", "../../services", "../../services/member")) {
            try (Stream<Path> folders = Files.list(Path.of(modules))) {
                for (File resources : folders.map(
                                module -> module.resolve("src/main/resources").toFile())
                        .filter(File::exists)
                        .toList()) {
                    for (File schema : FileUtils.listFiles(resources, new String[] {"sql"}, true)) {
                        TABLE.matcher(Files.readString(schema.toPath()))
                                .results()
                                .forEach(table ->
                                        tables.add(schema.getParentFile().getName() + "." + table.group(1)));
                    }
                }
            }
        }

        assertThat(tables).contains("view.entries", "audit.read_records", "journal.messages");
        assertThat(TableCoverage.tables()).as("the tables in tables.txt").containsAll(tables);
    }
}
