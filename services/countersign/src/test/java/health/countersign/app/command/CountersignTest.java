package health.countersign.app.command;

import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.app.CountersignMain;
import health.countersign.app.console.Exit;
import health.countersign.domain.CardId;
import health.countersign.domain.OrganizationId;
import health.countersign.member.store.Database;
import health.countersign.member.store.engine.Durability;
import health.countersign.member.store.engine.StoreSettings;
import health.countersign.member.store.reads.Reads;
import health.countersign.member.store.reads.Reads.Reading;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

class CountersignTest {
    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();

    @TempDir
    private Path directory;

    private int run(String... arguments) {
        CommandLine line = CountersignMain.commandLine();
        line.setOut(new PrintWriter(out));
        line.setErr(new PrintWriter(err));
        return line.execute(arguments);
    }

    @Test
    void wrongUsageIsTold() {
        assertThat(run("verify", "--nonsense")).isEqualTo(Exit.USAGE);
        assertThat(err.toString()).contains("--nonsense").doesNotContain("\tat ");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            value = {
                "watch --step comitted;submitted, approved, refused, decided, sealed, committed, rejected, expired",
                "watch --section biling;identity, medical, billing, insurance, consent",
                "watch --card 7;7 is not the id of a card",
                "watch --count 0;at least 1"
            })
    void aMisspeltChoiceIsToldWithWhatThereIs(String command, String allowed) {
        assertThat(run(command.split(" "))).isEqualTo(Exit.USAGE);
        assertThat(err.toString()).contains(allowed);
    }

    @Test
    void aFileThatCannotBeReadIsNamedWithLineAndCause() throws Exception {
        Path file = Files.writeString(directory.resolve("p.json"), "{\"resourceType\":\"Patient\",\n}");

        assertThat(run("submit", file.toString())).isEqualTo(Exit.USAGE);
        assertThat(err.toString()).contains("p.json, line 2, column 1: a comma with nothing after it");
    }

    @Test
    void aDirectoryWithoutConsortiumIsNotReachable() {
        assertThat(run("card", "x", "--dir", directory.toString())).isEqualTo(Exit.UNREACHABLE);
        assertThat(err.toString()).contains("no consortium was started").doesNotContain("countersign up", "\tat ");
    }

    @Test
    void aConsortiumFileThatIsNoneIsWrongUsage() throws Exception {
        Path file = Files.writeString(directory.resolve("consortium.json"), "{}");

        int exit = run("verify", "--consortium", file.toString(), "--ledger", "http://127.0.0.1:1");

        assertThat(exit).isEqualTo(Exit.USAGE);
        assertThat(err.toString()).contains("is not a valid consortium file");
    }

    @Test
    void causesAreShownToThoseWhoAskForThem() {
        assertThat(run("token", "hospital-a", "--dir", directory.toString(), "--verbose"))
                .isEqualTo(Exit.UNREACHABLE);
        assertThat(err.toString()).contains("no token issuer", "\tat ");
    }

    @Test
    void keysAreMadeOnceAndNeverOverwritten() {
        String[] generate = {
            "keys",
            "generate",
            "--out",
            directory.resolve("keys").toString(),
            "--offline",
            directory.resolve("offline").toString()
        };

        assertThat(run(generate)).isEqualTo(Exit.OK);
        assertThat(out.toString()).contains("approval", "seal", "recovery", "wrapping");
        assertThat(directory.resolve("offline")).isNotEmptyDirectory();
        assertThat(run(generate)).isEqualTo(Exit.USAGE);
        assertThat(err.toString()).contains("a key already exists");
    }

    @ParameterizedTest
    @ValueSource(strings = {"{organization}.example", "https://records.example", "ftp://{organization}.example"})
    void addressesThatDoNotLeadToEachOrganizationAreRefusedBeforeAnythingIsMade(String services) {
        Path data = directory.resolve("data");

        assertThat(run("consortium", "init", data.toString(), "--services", services))
                .isEqualTo(Exit.USAGE);

        assertThat(err.toString()).contains("http:// or https:// and hold {organization}: " + services);
        assertThat(data).doesNotExist();
    }

    @Test
    void aRecordOfReadsIsWholeUntilSomebodyTakesItsEndAway() throws Exception {
        StoreSettings settings = StoreSettings.sqlite(directory.resolve("view/view.db"), Durability.FULL);
        Path record = settings.sqlite().orElseThrow().reads();
        read(settings, "one");
        Path earlier = Files.copy(record, directory.resolve("copy.db"));
        read(settings, "two");

        assertThat(run("reads", "verify", record.toString())).isEqualTo(Exit.OK);
        assertThat(out.toString()).contains("2 rows, none changed or removed");
        String last = out.toString().strip().replaceAll(".* ", "");
        assertThat(run("reads", "verify", record.toString(), "--contains", last))
                .isEqualTo(Exit.OK);
        assertThat(run("reads", "verify", earlier.toString(), "--contains", last))
                .isEqualTo(Exit.NO);
        assertThat(run("reads", "verify", directory.resolve("none").toString())).isEqualTo(Exit.USAGE);
    }

    private static void read(StoreSettings settings, String subject) throws Exception {
        Reading reading = new Reading(1, new OrganizationId("clinic"), subject, CardId.random(), "card");
        try (Database database = Database.open(settings)) {
            database.write(session -> {
                        new Reads(session).add(reading);
                        return null;
                    })
                    .get();
        }
    }
}
