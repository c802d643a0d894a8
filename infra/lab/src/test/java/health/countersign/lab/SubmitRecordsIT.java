package health.countersign.lab;

import static health.countersign.processes.Eventually.until;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.app.command.CommandResult;
import health.countersign.app.console.ExitCode;
import health.countersign.client.Change;
import health.countersign.client.Response;
import health.countersign.domain.OrganizationId;
import health.countersign.lab.attack.ConsortiumClients;
import health.countersign.lab.client.AcceptedChange;
import health.countersign.processes.LongRunning;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Submits ordinary records to a running consortium, over HTTP and with the CLI. */
@LongRunning
class SubmitRecordsIT {
    private static final Pattern REASON = Pattern.compile("\"code\":\"([a-z-]+)\"");
    private static final List<String> CARD_KEYWORDS = List.of("card", "holds", "found");

    @TempDir
    private static Path directory;

    @AutoClose
    private static CliFixture cli;

    @BeforeAll
    static void start() throws IOException {
        cli = CliFixture.start(directory);
    }

    static Stream<ImportScenario> changes() throws IOException {
        return ImportScenario.read("changes.txt").stream();
    }

    @Execution(ExecutionMode.CONCURRENT)
    @ParameterizedTest(name = "{0}")
    @MethodSource("changes")
    void aChangeOverHttpEndsAsExpected(ImportScenario scenario) throws IOException {
        String card = "";
        for (ImportScenario.Line sent : scenario.without(CARD_KEYWORDS)) {
            Change change = Change.of("")
                    .entry(ImportScenario.resource(sent.next().rest()).getBytes(UTF_8));
            Response reply = send(new OrganizationId(sent.word()), card, change);

            assertThat(outcome(reply)).as(sent.rest()).isEqualTo(sent.next().word());
            card = card.isEmpty() ? AcceptedChange.of(reply).card() : card;
        }
        new CardAssertions(cli, List.of(card)).assertMatch(scenario);
    }

    private static Response send(OrganizationId author, String card, Change change) {
        ConsortiumClients clients = cli.clients();
        String key = UUID.randomUUID().toString();
        return card.isEmpty()
                ? clients.retrying()
                        .send(() -> clients.members().open(author, change, key))
                        .await()
                : clients.retrying()
                        .sendUntilFound(() -> clients.members().submit(author, card, change, key))
                        .await();
    }

    /**
     * Waits for the outcome of a change. Returns "committed", or the codes with which the service or the reviewers
     * refused it.
     */
    private static String outcome(Response reply) {
        if (!reply.isSuccess()) {
            return reply.problem().code();
        }
        String proposal = "/v1/proposals/" + AcceptedChange.of(reply).change();
        Response report = until(
                () -> cli.clients()
                        .members()
                        .of(CardAssertions.READER)
                        .get(proposal, Duration.ofSeconds(5))
                        .await(),
                response -> response.json().getBoolean("final", false));
        return report.json().getString("state").equals("committed")
                ? "committed"
                : REASON.matcher(report.json().getJsonArray("refusals").encode())
                        .results()
                        .map(reason -> reason.group(1))
                        .distinct()
                        .collect(Collectors.joining(" "));
    }

    static Stream<ImportScenario> bundles() throws IOException {
        return Stream.concat(ImportScenario.read("bundles.txt").stream(), ImportScenario.read("nights.txt").stream());
    }

    @Execution(ExecutionMode.CONCURRENT)
    @ParameterizedTest(name = "{0}")
    @MethodSource("bundles")
    void wholeExportsEndAsExpected(ImportScenario scenario) throws IOException {
        Set<String> cards = new LinkedHashSet<>();
        for (ImportScenario night : scenario.nights()) {
            List<String> files = night.writeFiles(Files.createTempDirectory(directory, "export"));
            String[] submit = Stream.concat(Stream.of("submit"), files.stream()).toArray(String[]::new);

            CommandResult commandResult = cli.run(submit);

            assertThat(commandResult.text().replaceAll("\\s+", " ")).contains(night.all("says"));
            assertThat(commandResult.exit())
                    .isEqualTo(Integer.parseInt(night.all("exit").get(0)));
            if (commandResult.text().contains("already there")) {
                assertThat(cli.run(submit).text()).contains("committed        0");
            }
            cards.addAll(commandResult.cards());
        }
        new CardAssertions(cli, List.copyOf(cards)).assertMatch(scenario);
    }

    @Test
    void importsBundleOnceAndAddsEntriesOfAnotherSystem() throws Exception {
        Path visit = record("visit.json");

        CommandResult first = cli.run("submit", visit.toString());
        CommandResult again = cli.run("submit", visit.toString());
        CommandResult other = cli.run("submit", record("laboratory.json").toString());
        CommandResult otherAgain = cli.run("submit", record("laboratory.json").toString());

        assertThat(first.exit()).as(first.text()).isEqualTo(ExitCode.OK);
        assertThat(first.text()).contains("committed        5");
        assertThat(again.exit()).as(again.text()).isEqualTo(ExitCode.OK);
        assertThat(again.text()).contains("committed        0", "already there    5");
        assertThat(other.exit()).as(other.text()).isEqualTo(ExitCode.NO);
        assertThat(other.text()).contains("committed        1", "unsupported resource type: Slot", "entry 3 of");
        assertThat(otherAgain.text()).contains("committed        0", "already there    2");
        assertThat(List.of(again.card(), other.card(), otherAgain.card())).containsOnly(first.card());
        assertThat(cli.run("card", first.card(), "--json").text())
                .contains("\"value\" : 1.00", "\"value\" : 140.0", "creatinine", "potassium");
    }

    @Test
    void chartNamesSkippedEntriesUntilTheyAreStored() throws Exception {
        String export = """
            {"resourceType": "Bundle", "type": "collection", "entry": [
             {"resource": {"resourceType": "Patient", "id": "gap", "name": [{"family": "Penhale"}],
              "identifier": [{"system": "urn:example:gaps", "value": "1"}], "birthDate": "1939-03-03"}},
             {"resource": {"resourceType": "Flag", "status": "active", "code": {"text": "Do not resuscitate"},
              "subject": {"reference": "Patient/old-id"}}},
             {"resource": {"resourceType": "Basic", "code": {"text": "Wound chart"},
              "subject": {"reference": "Patient/gap"}}}]}
            """;

        String card = cli.run("submit", write("gaps.json", export).toString()).card();
        assertThat(output("card", card).replaceAll("\\s+", " "))
                .contains("type Flag was not stored", "Do not resuscitate (sent with", "type Basic was not stored");

        cli.run("submit", write("gaps.json", export.replace("old-id", "gap")).toString());
        assertThat(output("card", card).replaceAll("\\s+", " "))
                .containsOnlyOnce("type Basic was not stored")
                .doesNotContain("type Flag was not stored");
    }

    @Test
    void aBillingOfficeBillsAVisitWithoutHandlingCitations() throws Exception {
        String patient = "{\"resourceType\":\"Patient\",\"id\":\"p\",\"name\":[{\"family\":\"Baker\"}]}";
        String encounter = "{\"resourceType\":\"Encounter\",\"id\":\"e\",\"status\":\"finished\",\"class\":{\"code\":"
                + "\"AMB\"},\"subject\":{\"reference\":\"Patient/p\"},\"period\":{\"start\":\"2026-03-01\"}}";
        CommandResult visit = cli.run(
                "submit", write("care.ndjson", patient + "\n" + encounter).toString());
        String claim = Files.readString(record("visit.json"))
                .lines()
                .filter(line -> line.contains("\"Claim\""))
                .findFirst()
                .orElseThrow()
                .replaceAll("^\\{\"resource\":(.*)}$", "$1")
                .replace("Patient/1", "Patient/p")
                .replace("Encounter/10", "Encounter/e")
                .replace("\"reference\":\"Coverage/1\"", "\"display\":\"Plan\"");

        CommandResult billed = cli.run(
                "submit",
                "--card",
                visit.card(),
                "--as",
                "billing-office",
                write("claim.json", claim).toString());

        assertThat(billed.exit()).as(billed.text()).isEqualTo(ExitCode.OK);
        assertThat(billed.text()).contains("state  committed");
    }

    @Test
    void acceptsImplausibleEntryWithRemark() throws Exception {
        Path visit = write("visit.ndjson", """
            {"resourceType": "Patient", "id": "q", "name": [{"family": "Carver"}]}
            {"resourceType": "Encounter", "id": "e", "status": "finished", "class": {"code": "AMB"}, \
            "subject": {"reference": "Patient/q"}, "period": {"start": "2026-03-01", "end": "2026-03-01"}}
            """);
        Path histology = write("histology.json", """
            {"resourceType": "Observation", "id": "h", "status": "final", "code": {"text": "histology"},
             "subject": {"reference": "Patient/q"}, "encounter": {"reference": "Encounter/e"},
             "effectiveDateTime": "2026-03-12"}
            """);
        String card = cli.run("submit", visit.toString()).card();

        CommandResult result = cli.run("submit", "--card", card, histology.toString());

        assertThat(result.exit()).as(result.text()).isEqualTo(ExitCode.OK);
        assertThat(result.text()).containsPattern("remark from .*: .*visit.*\\(.*-visit at /entries/0");
        assertThat(output("card", card))
                .contains("histology no value · Mar 12, 2026")
                .containsPattern("Remark of .*: .* visit");

        Files.writeString(histology, Files.readString(histology).replace("03-12", "03-01"));
        cli.run("submit", "--card", card, histology.toString());

        assertThat(output("history", "--patient", "Carver"))
                .contains("New: Result histology", "histology date: Mar 12, 2026 → Mar 1, 2026", "Countersigned by");
    }

    @Test
    void filesDocumentsOnceForPatientThatTwoOrganizationsRegistered() throws Exception {
        register("hospital-a", "hospital-b");
        String patient = register("hospital-b", "hospital-a");
        String content = "%PDF-1.4 " + "scan ".repeat(52_000);
        String[] command = {
            "submit",
            write("note", "Seen today.").toString(),
            write("scan", content).toString(),
            "--patient",
            "urn:oid:1.2.3|47,11"
        };

        assertThat(cli.run(command).ok().text()).contains("committed").doesNotContain("already there");
        assertThat(cli.run(command).ok().text()).contains("already there").doesNotContain("committed");
        cli.run("submit", command[1], "--patient", patient).is(ExitCode.OK, "already there");

        String documents = until(
                () -> read("hospital-b", "/fhir/DocumentReference?patient=" + patient),
                found -> found.contains("text/plain") && found.contains("application/pdf"));
        assertThat(documents).contains(Base64.getEncoder().encodeToString(content.getBytes(UTF_8)));
        cli.run("submit", write("large", content.repeat(2)).toString(), "--patient", patient)
                .is(ExitCode.OK, "committed");
    }

    /** Registers one fixed person, waits until the reader has the new Patient, and returns the Patient's id. */
    private static String register(String author, String reader) throws IOException {
        String id = UUID.randomUUID().toString();
        Path file = write(id + ".json", """
            {"resourceType": "Patient", "id": "%s", "identifier": [{"system": "urn:oid:1.2.3", "value": "47,11"}],
             "name": [{"family": "Filer", "given": ["Ida"]}], "birthDate": "1951-02-03"}
            """.formatted(id));
        cli.run("submit", "--as", author, file.toString()).ok();
        until(() -> read(reader, "/fhir/Patient?family=Filer"), found -> found.contains(id));
        return id;
    }

    private static String read(String organization, String path) {
        return cli.clients()
                .members()
                .of(new OrganizationId(organization))
                .get(path)
                .await()
                .body()
                .toString();
    }

    /** Runs a command and returns its output with normalized whitespace. */
    private static String output(String... command) {
        return cli.run(command).text().replaceAll("\\s+", " ");
    }

    private static Path record(String name) throws IOException {
        try (InputStream record = SubmitRecordsIT.class.getResourceAsStream("/records/" + name)) {
            return Files.write(directory.resolve(name), record.readAllBytes());
        }
    }

    private static Path write(String name, String text) throws IOException {
        return Files.writeString(directory.resolve(name), text);
    }
}
