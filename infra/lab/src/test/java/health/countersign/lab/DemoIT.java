package health.countersign.lab;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import health.countersign.app.command.CommandResult;
import health.countersign.app.consortium.ConsortiumDirectoryLayout;
import health.countersign.app.consortium.LocalKeyTokenIssuer;
import health.countersign.app.consortium.LocalTokenScopes;
import health.countersign.app.verify.LedgerLanesVerifier;
import health.countersign.client.Response;
import health.countersign.domain.OrganizationId;
import health.countersign.lab.attack.ConsortiumClients;
import health.countersign.lab.demo.DemoClientSession;
import health.countersign.lab.leak.CanaryBundle;
import health.countersign.lab.leak.CanaryScanner;
import health.countersign.lab.leak.SectionVisibilityCheck;
import health.countersign.lab.leak.SharedDataScanner;
import health.countersign.lab.local.LocalConsortium;
import health.countersign.ledger.Ed25519;
import health.countersign.page.NodeJsModuleRunner;
import health.countersign.processes.ChildJvmProcess;
import health.countersign.processes.LongRunning;
import io.vertx.core.json.JsonObject;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.apache.commons.io.file.PathUtils;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests that the demo leaks no patient data. The test fills one patient's record with unique marker strings, runs the
 * demo, and scans for the markers. It also deletes one organization's database and checks that the service rebuilds the
 * database.
 */
@LongRunning
class DemoIT {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final OrganizationId HOSPITAL = new OrganizationId("hospital-b");

    @TempDir
    private Path directory;

    @Test
    void demoCommitsPatientAndLeaksNoPlaintext() throws Exception {
        CanaryBundle bundle = CanaryBundle.of("patient-1");
        ConsortiumDirectoryLayout files = new ConsortiumDirectoryLayout(directory.resolve("data"));
        CanaryScanner scanner = new CanaryScanner(bundle.canaries());

        String output = demo(bundle, files);

        assertThat(output).contains("committed          " + bundle.entries(), "11 of 11 refused or flagged");
        assertThat(scanner.find(output.getBytes(UTF_8))).isEmpty();
        assertThat(scanner.findInFiles(directory.resolve("data").resolve("organizations")))
                .isNotEmpty();
        for (Path shared : List.of(
                files.kafka(), files.ledger(), files.validator(), files.log().getParent())) {
            assertThat(scanner.findInFiles(shared))
                    .as("files with canaries in %s", shared)
                    .isEmpty();
        }
        Map<String, JsonObject> before;
        try (LocalConsortium local = ConsortiumFixtures.startLocal(files);
                DemoClientSession session = new DemoClientSession(files)) {
            before = cards(session.clients());
            assertThat(before).isNotEmpty();
            SectionVisibilityCheck rights =
                    new SectionVisibilityCheck(session.clients().consortium().document(), bundle);
            rights.assertFiles(files);
            rights.assertResponses(session.clients());
            assertThat(SharedDataScanner.inTopics(scanner, local.addresses().kafka()))
                    .isEmpty();
            assertThat(SharedDataScanner.onLedger(scanner, session.clients().ledger()))
                    .isEmpty();
        }
        assertRebuildsReadModel(files, before);
    }

    @Test
    void interruptedDemoEndsWithoutFinishingAndDeletesItsData() throws Exception {
        Path temporary = Files.createDirectory(directory.resolve("temporary"));
        Map<String, String> environment = Map.of("_JAVA_OPTIONS", "-Djava.io.tmpdir=" + temporary);
        try (ChildJvmProcess demo = ChildJvmProcess.start(directory, environment, LabMain.class, "demo")) {
            Path data = Path.of(demo.awaitOutput("data and logs in (\\S+)\\n").group(1));
            demo.awaitOutput("entries for \\d+ patients");

            demo.stop();

            assertThat(demo.output()).contains("the demo was interrupted").doesNotContain("verdict");
            assertThat(data).hasParentRaw(temporary).doesNotExist();
        }
    }

    private void assertRebuildsReadModel(ConsortiumDirectoryLayout files, Map<String, JsonObject> before)
            throws Exception {
        PathUtils.deleteDirectory(files.view(HOSPITAL));
        try (LocalConsortium local = ConsortiumFixtures.startLocal(files);
                DemoClientSession session = new DemoClientSession(files)) {
            assertThat(local.addresses().services()).containsKey(HOSPITAL);
            // Wait until the rebuild is complete. While it rebuilds its database, the service reads the ledger first.
            // It reports each change's content as missing until that content arrives from Kafka.
            await().atMost(TIMEOUT)
                    .untilAsserted(() -> assertThat(cards(session.clients())).isEqualTo(before));
            assertThat(foundByBrowser(session.clients())).isNotEmpty().isEqualTo(foundByAuditor(session.clients()));
        }
    }

    private String demo(CanaryBundle bundle, ConsortiumDirectoryLayout files) throws Exception {
        Path input = Files.createDirectory(directory.resolve("input"));
        Files.write(input.resolve("patient.json"), bundle.json());
        return CommandResult.run(
                        LabMain.commandLine(),
                        "demo",
                        "--input",
                        input.toString(),
                        "--dir",
                        files.directory().toString())
                .ok()
                .text();
    }

    /**
     * Verifies the ledger, and returns the invalid transactions and changes that the demo's simulated attacks wrote to
     * it.
     */
    private static Set<String> foundByAuditor(ConsortiumClients clients) {
        return new LedgerLanesVerifier(clients.vertx(), clients.consortium(), clients.ledger(), Ed25519.preferred())
                .run(stage -> {}).await().flaws().stream()
                        .map(violation -> violation.transaction() + " "
                                + violation.change().orElse("all"))
                        .collect(Collectors.toSet());
    }

    private Set<String> foundByBrowser(ConsortiumClients clients) throws Exception {
        List<String> arguments = new ArrayList<>(List.of(
                clients.addresses().services().get(HOSPITAL).toString(),
                LocalKeyTokenIssuer.of(clients.files()).token(HOSPITAL, "browser", LocalTokenScopes.ALL)));
        get(clients, "/v1/cards?limit=999").getJsonArray("cards").forEach(card -> arguments.add((String) card));
        return NodeJsModuleRunner.withVerifier(Files.createDirectory(directory.resolve("modules")), "lanes.mjs")
                .run("lanes.mjs", arguments)
                .lines()
                .collect(Collectors.toSet());
    }

    /**
     * Returns each card and its history as one organization reports them. Timestamps are set to zero so that two
     * results can be compared. The original timestamps can differ between results, because an event gets a new
     * timestamp when it is resent.
     */
    private static Map<String, JsonObject> cards(ConsortiumClients clients) {
        Map<String, JsonObject> cards = new TreeMap<>();
        JsonObject page = get(clients, "/v1/cards?limit=999");
        for (Object card : page.getJsonArray("cards")) {
            cards.put(card + "", get(clients, "/v1/cards/" + card));
            cards.put(card + " history", get(clients, "/v1/cards/%s/history".formatted(card)));
        }
        return cards;
    }

    private static JsonObject get(ConsortiumClients clients, String path) {
        Response reply = clients.members().of(HOSPITAL).get(path).await();
        assertThat(reply.isSuccess()).as(reply.problem().toString()).isTrue();
        return new JsonObject(reply.body().toString().replaceAll("\"at\":\\d+", "\"at\":0"));
    }
}
