package health.countersign.lab.years;

import static health.countersign.processes.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import health.countersign.app.console.ExitCode;
import health.countersign.app.console.LogConfigurator;
import health.countersign.domain.Bytes;
import health.countersign.lab.ConsortiumFixtures;
import health.countersign.lab.attack.FhirSamples;
import health.countersign.lab.cluster.ProgramProcess;
import health.countersign.lab.run.LabProgramKind;
import health.countersign.lab.years.MemberApiDriver.Card;
import health.countersign.processes.LongRunning;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.apache.commons.io.file.PathUtils;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Destroys a member's disk and Kafka after a backup. Everything that the member has acknowledged must come back. Data
 * whose last copy the test also destroys must be reported.
 */
@LongRunning
class DisasterDrillIT {
    private static final String VICTIM = "clinic";
    private static final String HOLDER = "ward";
    private static final String MISSING_DATA = "missing-data --dir @" + VICTIM;
    private static final String RESTRICTED = """
            {"security": [{"system": "http://terminology.hl7.org/CodeSystem/v3-Confidentiality", "code": "R"}]}""";

    /** The text that each acknowledged resource or file must contain, by its path. */
    private final Map<String, String> acknowledged = new LinkedHashMap<>();

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path root;

    private MultiHostConsortium consortium;
    private MemberApiDriver victim;

    @Test
    void everyAcknowledgedEntryAndFileComesBackOrIsReported() throws Exception {
        LogConfigurator.quiet(false);
        try (EmbeddedScenarioInfrastructure infrastructure = new EmbeddedScenarioInfrastructure();
                MultiHostConsortium founded = new MultiHostConsortium(root, infrastructure)) {
            consortium = founded;
            consortium.found();
            victim = consortium.driver(VICTIM);
            Card early = victim.open();
            writeEveryKind(early);
            consortium.succeed("keys generate-backup --out @recipient --offline @identity");
            consortium.succeed("backup %s --recipient @recipient --out @backups".formatted(folder(VICTIM)));
            writeEveryKind(early);
            Card left = victim.open();
            writeEveryKind(left);
            consortium.succeed("handover %s --dir @%s --remove %s --wait 180".formatted(left.id(), HOLDER, VICTIM));
            Card late = victim.open(VICTIM, HOLDER);
            writeEveryKind(late);
            String erasedFile = addScan(late, true);
            String lastFile = addScan(late, true);

            destroyAndRestore(infrastructure);

            acknowledged.forEach((path, text) -> eventually(() ->
                    assertThat(victim.get(path).body().contains(text)).as(path).isTrue()));
            eventually(() -> consortium.run(MISSING_DATA).is(ExitCode.OK, "0 cards"));
            assertThat(consortium.driver(HOLDER).get("/fhir/Binary/" + lastFile).status())
                    .isEqualTo(404);
            assertThat(consortium
                            .succeed("history %s --dir @%s".formatted(late.id(), VICTIM))
                            .text())
                    .containsSubsequence("(identity)", "(medical)");
            consortium.driver(HOLDER).awaitEntries(late, victim.addObservation(late));
            assertLossIsReported(late, lastFile);
            assertErasureReachesEscrow(late, erasedFile);
        }
    }

    private void writeEveryKind(Card card) throws Exception {
        for (boolean restricted : List.of(true, false)) {
            String text = "note " + UUID.randomUUID();
            create(new JsonObject(Buffer.buffer(FhirSamples.note("note", card.patient(), text))), restricted, text);
            String data =
                    Base64.getEncoder().encodeToString(Bytes.random(450_000).array());
            create(document(card, JsonObject.of("contentType", "image/png", "data", data)), restricted, data);
            addScan(card, restricted);
        }
    }

    private String addScan(Card card, boolean restricted) throws Exception {
        String text = "scan " + UUID.randomUUID();
        String file = victim.create("Binary", "application/pdf", text);
        create(document(card, JsonObject.of("url", "Binary/" + file)), restricted, file);
        acknowledged.put("/fhir/Binary/" + file, text);
        return file;
    }

    private static JsonObject document(Card card, JsonObject attachment) {
        return JsonObject.of("resourceType", "DocumentReference", "status", "current")
                .put("subject", JsonObject.of("reference", "Patient/" + card.patient()))
                .put("content", JsonArray.of(JsonObject.of("attachment", attachment)));
    }

    private void create(JsonObject resource, boolean restricted, String text) throws Exception {
        if (restricted) {
            resource.put("meta", new JsonObject(RESTRICTED));
        }
        String type = resource.getString("resourceType");
        acknowledged.put("/fhir/" + type + "/" + victim.create(type, "application/fhir+json", resource.encode()), text);
    }

    /** The member is killed first, and at once, so that nothing is copied after its last acknowledgment. */
    private void destroyAndRestore(EmbeddedScenarioInfrastructure infrastructure) throws IOException {
        consortium.service(VICTIM).process().kill();
        consortium.programs().forEach(program -> program.process().kill());
        Path folder = folder(VICTIM);
        PathUtils.deleteDirectory(consortium.path(VICTIM));
        infrastructure.loseKafka(consortium);
        try (Stream<Path> backups = Files.list(consortium.path("backups"))) {
            consortium.succeed("restore %s --identity @identity --into %s"
                    .formatted(backups.findFirst().orElseThrow(), folder));
        }
        consortium.programs().forEach(ProgramProcess::restart);
        consortium.programs().forEach(ProgramProcess::awaitReady);
    }

    /** No client requests the file, so the service must find the loss itself. */
    private void assertLossIsReported(Card card, String file) throws Exception {
        consortium.service(VICTIM).process().terminate(MultiHostConsortium.TIMEOUT);
        Files.delete(stored(VICTIM, file));
        Files.delete(stored(HOLDER, file));
        consortium.service(VICTIM).restart();
        consortium.service(VICTIM).awaitReady();

        await().atMost(MultiHostConsortium.TIMEOUT)
                .pollInterval(Duration.ofSeconds(2))
                .until(() -> management("/metrics").contains("countersign_missing_items 1"));
        eventually(() -> assertThat(management("/readyz")).contains("\"data\":\"down\""));
        consortium.run(MISSING_DATA).is(ExitCode.NO, card.id(), "OVERDUE", "1 file lost");
        consortium.run("status --dir @" + VICTIM).is(ExitCode.NO, "countersign missing-data");
        assertThat(victim.get("/fhir/Binary/" + file).status()).isEqualTo(410);

        consortium.run(MISSING_DATA + " --acknowledge " + card.id()).is(ExitCode.OK, card.id(), "acknowledged");
        eventually(() -> assertThat(management("/metrics")).contains("countersign_missing_items 0"));
        assertThat(victim.get("/fhir/Binary/" + file).body()).contains("attachment-lost");
    }

    private void assertErasureReachesEscrow(Card card, String file) {
        assertThat(stored(HOLDER, file)).exists();
        consortium.erase(card.id() + " --section medical", VICTIM, List.of(HOLDER));
        assertThat(stored(HOLDER, file)).doesNotExist();
        consortium.run(MISSING_DATA).is(ExitCode.OK, "0 cards");
    }

    private String management(String path) throws Exception {
        int port = consortium.managementPort(VICTIM, LabProgramKind.MEDICAL);
        return ConsortiumFixtures.send(HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path)))
                .body();
    }

    private Path folder(String id) {
        return consortium.settings(id, LabProgramKind.MEDICAL).getParent();
    }

    private Path stored(String id, String file) {
        return folder(id)
                .resolve("attachments-of-view.db")
                .resolve(file.substring(0, 2))
                .resolve(file);
    }
}
