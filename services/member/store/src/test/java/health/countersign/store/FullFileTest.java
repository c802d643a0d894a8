package health.countersign.store;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.domain.CardId;
import health.countersign.domain.OrganizationId;
import health.countersign.store.audit.AuditLogTable;
import health.countersign.store.audit.AuditLogTable.AccessEvent;
import health.countersign.store.engine.ReadModelDatabaseSettings;
import java.nio.file.Path;
import java.util.concurrent.ExecutionException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests a SQLite store when only one of its two files (the read model and the audit log) has enough space for the next
 * commit.
 */
@Tag("campaign")
class FullFileTest {
    private static final CardId CARD = new CardId("11111111-1111-4111-8111-111111111111");
    private static final String LIMITED = "ulimit -f 16384 && exec \"$0\" \"$@\"";

    @TempDir
    Path directory;

    /**
     * A program that writes to the store until it hits the file size limit of its process. It takes three arguments:
     *
     * <ol>
     *   <li>the store's directory
     *   <li>the number of bytes that each write adds to the audit log
     *   <li>the number of bytes that each write adds to the read model
     * </ol>
     */
    static final class Reader {
        private Reader() {}

        public static void main(String[] arguments) throws Exception {
            int acknowledged = 0;
            AccessEvent event = new AccessEvent(1, new OrganizationId("clinic"), text(arguments[1]), CARD, "card");
            String value = text(arguments[2]);
            try (Database database = Database.open(settings(Path.of(arguments[0])))) {
                while (true) {
                    String name = "n" + acknowledged;
                    database.write(session -> {
                                new AuditLogTable(session).add(event);
                                return session.update("INSERT INTO meta (name, value) VALUES (?, ?)", name, value);
                            })
                            .get();
                    acknowledged++;
                }
            } catch (ExecutionException full) {
                System.out.print(acknowledged + " " + full.getCause().getClass().getSimpleName());
            }
        }
    }

    @ParameterizedTest
    @CsvSource({"1000000, 1", "1, 1000000"})
    void readModelContainsNothingOfFailedWrite(String auditGrowth, String modelGrowth) throws Exception {
        Process reader = new ProcessBuilder(
                        "sh",
                        "-c",
                        LIMITED,
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-cp",
                        System.getProperty("java.class.path"),
                        Reader.class.getName(),
                        directory.toString(),
                        auditGrowth,
                        modelGrowth)
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
        String output = new String(reader.getInputStream().readAllBytes(), UTF_8);
        assertThat(output).endsWith(" StoreUnavailableException");
        int acknowledged = Integer.parseInt(output.substring(output.lastIndexOf('\n') + 1, output.lastIndexOf(' ')));

        try (Database database = Database.open(settings(directory))) {
            int stored = database.read(session -> session.list("SELECT 1 FROM meta WHERE value LIKE 'aa%'", row -> 1)
                    .size());
            int recorded =
                    database.read(session -> new AuditLogTable(session).of(CARD).size());
            assertThat(acknowledged).isPositive().isEqualTo(stored);
            assertThat(recorded)
                    .as("perhaps with one that nobody came to read")
                    .isBetween(acknowledged, acknowledged + 1);
        }
    }

    private static String text(String length) {
        return "a".repeat(1 + Integer.parseInt(length));
    }

    private static ReadModelDatabaseSettings settings(Path directory) {
        return TestStoreFactory.in(directory);
    }
}
