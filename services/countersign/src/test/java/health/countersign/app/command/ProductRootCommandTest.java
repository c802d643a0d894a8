package health.countersign.app.command;

import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.app.console.ExitCode;
import health.countersign.domain.CardId;
import health.countersign.domain.OrganizationId;
import health.countersign.store.Database;
import health.countersign.store.audit.AuditLogTable;
import health.countersign.store.audit.AuditLogTable.AccessEvent;
import health.countersign.store.engine.Durability;
import health.countersign.store.engine.ReadModelDatabaseSettings;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ProductRootCommandTest {

    @TempDir
    private Path directory;

    @Test
    void reportsInvalidUsageWithoutStackTrace() {
        assertThat(CommandResult.run("verify", "--nonsense")
                        .is(ExitCode.USAGE, "--nonsense")
                        .text())
                .doesNotContain("\tat ");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            quoteCharacter = '"',
            value = {
                "watch --step comitted;submitted, approved, refused, decided, sealed, committed, rejected, expired",
                "watch --section biling;identity, medical, billing, insurance, consent",
                "watch --card 7;'7' is not a valid id for a card",
                "watch --count 0;at least 1"
            })
    void misspelledChoiceListsAllowedValues(String command, String allowed) {
        CommandResult.run(command.split(" ")).is(ExitCode.USAGE, allowed);
    }

    @Test
    void reportsUnreadableFileWithLineAndCause() throws Exception {
        Path file = Files.writeString(directory.resolve("p.json"), "{\"resourceType\":\"Patient\",\n}");

        CommandResult.run("submit", file.toString())
                .is(ExitCode.USAGE, "p.json, line 2, column 1: trailing comma before a closing bracket");
    }

    @Test
    void aDirectoryWithoutConsortiumIsNotReachable() {
        assertThat(CommandResult.runAt(directory, "card x --dir @")
                        .is(ExitCode.UNREACHABLE, "no consortium has been started")
                        .text())
                .doesNotContain("countersign up", "\tat ");
    }

    @Test
    void invalidConsortiumFileIsAUsageError() throws Exception {
        Path file = Files.writeString(directory.resolve("consortium.json"), "{}");

        CommandResult.run("verify", "--consortium", file.toString(), "--ledger", "http://127.0.0.1:1")
                .is(ExitCode.USAGE, "is not a valid consortium file");
    }

    @Test
    void verboseOptionShowsStackTrace() {
        CommandResult.run("token", "hospital-a", "--dir", directory.toString(), "--verbose")
                .is(ExitCode.UNREACHABLE, "no token issuer", "\tat ");
    }

    @Test
    void keysAreGeneratedOnceAndNeverOverwritten() {
        String generate = "keys generate --out @keys --offline @offline";

        CommandResult.runAt(directory, generate).is(ExitCode.OK, "approval", "seal", "recovery", "wrapping");
        assertThat(directory.resolve("offline")).isNotEmptyDirectory();
        CommandResult.runAt(directory, generate).is(ExitCode.USAGE, "a key already exists", "approval.key");
    }

    @ParameterizedTest
    @ValueSource(strings = {"{organization}.example", "https://records.example", "ftp://{organization}.example"})
    void rejectsInvalidAddressTemplateBeforeCreatingFiles(String services) {
        Path data = directory.resolve("data");

        CommandResult.run("consortium", "init", data.toString(), "--services", services)
                .is(ExitCode.USAGE, "http:// or https:// and contain {organization}: " + services);
        assertThat(data).doesNotExist();
    }

    @Test
    void detectsTruncatedAuditLog() throws Exception {
        ReadModelDatabaseSettings settings =
                ReadModelDatabaseSettings.sqlite(directory.resolve("view/view.db"), Durability.FULL);
        Path record = settings.sqlite().orElseThrow().auditLogFile();
        recordRead(settings, "one");
        Path earlier = Files.copy(record, directory.resolve("copy.db"));
        recordRead(settings, "two");

        CommandResult intact = CommandResult.run("reads", "verify", record.toString())
                .is(ExitCode.OK, "2 rows, none changed or removed");
        String last = intact.text().strip().replaceAll(".* ", "");
        CommandResult.run("reads", "verify", record.toString(), "--contains", last)
                .is(ExitCode.OK);
        CommandResult.run("reads", "verify", earlier.toString(), "--contains", last)
                .is(ExitCode.NO);
        CommandResult.run("reads", "verify", directory.resolve("none").toString())
                .is(ExitCode.USAGE);
    }

    private static void recordRead(ReadModelDatabaseSettings settings, String subject) throws Exception {
        AccessEvent accessEvent = new AccessEvent(1, new OrganizationId("clinic"), subject, CardId.random(), "card");
        try (Database database = Database.open(settings)) {
            database.write(session -> {
                        new AuditLogTable(session).add(accessEvent);
                        return null;
                    })
                    .get();
        }
    }
}
