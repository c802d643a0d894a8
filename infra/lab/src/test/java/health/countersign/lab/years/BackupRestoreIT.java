package health.countersign.lab.years;

import static health.countersign.processes.Eventually.eventually;
import static health.countersign.processes.Eventually.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import health.countersign.app.console.LogConfigurator;
import health.countersign.client.Change;
import health.countersign.lab.attack.FhirSamples;
import health.countersign.lab.leak.CanaryScanner;
import health.countersign.lab.run.LabProgramKind;
import health.countersign.lab.years.MemberApiDriver.Card;
import health.countersign.lab.years.MemberApiDriver.ServiceResponse;
import health.countersign.postgres.PostgresServer;
import health.countersign.processes.LongRunning;
import health.countersign.processes.TestPrerequisiteCheck;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.apache.commons.io.file.PathUtils;
import org.apache.commons.io.function.IOConsumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Follows docs/recovery/guide.md for a founder and a later member. Both lose their folders and databases after an
 * erasure, and are restored from nothing but a backup that predates the erasure.
 */
@LongRunning
class BackupRestoreIT {

    private static final String FOUNDER = "clinic";
    private static final String NEWCOMER = "hospice";
    private static final List<String> RESTORED = List.of(FOUNDER, NEWCOMER);
    private static final String ERASED_TEXT = "kanarieerasedqzj";
    private static final String OWN_COPY_TEXT = "kanarieowncopyqzj";
    private static final String PASSWORD = "a word for tests";
    private static final YAMLMapper YAML = new YAMLMapper();

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path root;

    /** PostgreSQL can run as another user, who cannot enter the root directory. */
    @TempDir
    private Path postgresDirectory;

    private MultiHostConsortium consortium;
    private PostgresServer postgres;
    private MemberApiDriver ward;
    private Card kept;
    private Card erased;
    private Card left;

    /** For each restored organization, a card whose changes only that organization can approve for the ward. */
    private final Map<String, Card> sharedCards = new HashMap<>();

    private String keptFile;
    private String erasedFile;

    @Test
    void founderOnSqliteAndNewcomerOnPostgres() throws Exception {
        runDrill(NEWCOMER);
    }

    @Test
    void founderOnPostgresAndNewcomerOnSqlite() throws Exception {
        runDrill(FOUNDER);
    }

    private void runDrill(String onPostgres) throws Exception {
        LogConfigurator.quiet(false);
        postgres = TestPrerequisiteCheck.require(() -> PostgresServer.start(postgresDirectory));
        try (ScenarioInfrastructure infrastructure = new EmbeddedScenarioInfrastructure();
                MultiHostConsortium founded = new MultiHostConsortium(root, infrastructure)) {
            consortium = founded;
            consortium.found();
            consortium.join(NEWCOMER, "lab");
            ward = consortium.driver("ward");
            consortium.succeed("keys generate-backup --out @recipient --offline @identity");
            moveToPostgres(onPostgres);
            writeRecords();

            RESTORED.forEach(id -> backUp(id, "backups"));
            eraseAfterBackup();
            String later = ward.addObservation(kept);
            for (String id : RESTORED) {
                loseEverything(id, id.equals(onPostgres));
            }

            for (String id : RESTORED) {
                restore(id, "backups", "--erased-copy " + left.id());
                consortium.service(id).restart();
                assertErasedInFirstResponse(id);
            }
            RESTORED.forEach(id -> assertWorks(id, later));
        } finally {
            postgres.delete();
        }
    }

    /** Moves an organization's data from SQLite to PostgreSQL, by restoring a backup with other settings. */
    private void moveToPostgres(String id) throws IOException {
        postgres.createRole("service", PASSWORD);
        postgres.createRole("migrator", PASSWORD);
        postgres.createDatabase("records", "migrator", List.of("service"));
        consortium.service(id).process().terminate(MultiHostConsortium.TIMEOUT);
        backUp(id, "move");
        Path settings = consortium.settings(id, LabProgramKind.MEDICAL);
        Files.writeString(folder(id).resolve("password"), PASSWORD);
        ObjectNode tree = (ObjectNode) YAML.readTree(settings.toFile());
        tree.set("store", YAML.readTree("""
                attachments: {directory: files}
                postgres: {url: '%s', user: service, password-file: password,
                  migrator: {user: migrator, password-file: password}}""".formatted(postgres.url("records"))));
        YAML.writeValue(settings.toFile(), tree);
        restore(id, "move", "--only service");
        PathUtils.deleteDirectory(folder(id).resolve("view"));
        try (DirectoryStream<Path> old = Files.newDirectoryStream(folder(id), "reads-of-view.db*")) {
            IOConsumer.forEach(old, Files::delete);
        }
        consortium.service(id).restart();
        consortium.service(id).awaitReady();
    }

    private void writeRecords() throws Exception {
        kept = ward.open();
        erased = ward.open("ward", FOUNDER, NEWCOMER);
        left = ward.open();
        RESTORED.forEach(id -> sharedCards.put(id, ward.open("ward", id)));
        addNote(erased, ERASED_TEXT);
        addNote(left, OWN_COPY_TEXT);
        keptFile = addDocument(kept);
        erasedFile = addDocument(erased);
        for (String id : RESTORED) {
            consortium.driver(id).awaitEntries(left, OWN_COPY_TEXT);
            consortium.driver(id).awaitEntries(erased, ERASED_TEXT, erasedFile);
            eventually(() -> assertThat(storedFiles(id)).contains(keptFile, erasedFile));
            until(() -> consortium.driver(id).get("/fhir/Binary/" + keptFile).status() == 200);
        }
    }

    private void addNote(Card card, String text) {
        ward.commit(
                card, Change.of("seen").entry(FhirSamples.note(UUID.randomUUID().toString(), card.patient(), text)));
    }

    private String addDocument(Card card) throws Exception {
        String file = ward.create("Binary", "application/pdf", "scan of " + card.id());
        ward.create("DocumentReference", "application/fhir+json", """
                {"resourceType": "DocumentReference", "status": "current", "subject": {"reference": "Patient/%s"},
                 "content": [{"attachment": {"url": "Binary/%s"}}]}""".formatted(card.patient(), file));
        return file;
    }

    private void eraseAfterBackup() {
        consortium.erase(erased.id() + " --whole-card", "ward", RESTORED);
        consortium.succeed(
                "handover %s --dir @ward --remove %s --remove %s --wait 180".formatted(left.id(), FOUNDER, NEWCOMER));
        for (String id : RESTORED) {
            eventually(() -> consortium.succeed("erasure own-copy %s --dir @%s".formatted(left.id(), id)));
        }
    }

    private void loseEverything(String id, boolean onPostgres) throws IOException {
        consortium.service(id).process().kill();
        PathUtils.deleteDirectory(folder(id));
        if (onPostgres) {
            postgres.execute("records", "DROP SCHEMA countersign, countersign_reads CASCADE");
        }
    }

    /** Polls from the moment of the start, so that a response from before the catch-up would be noticed. */
    private void assertErasedInFirstResponse(String id) throws IOException {
        MemberApiDriver restored = consortium.driver(id);
        ServiceResponse first = await().pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(20))
                .atMost(MultiHostConsortium.TIMEOUT)
                .until(
                        () -> restored.get(left.path()),
                        response -> !Set.of(MemberApiDriver.UNREACHABLE, 503).contains(response.status()));
        assertThat(first.body()).contains("own-copy-erased").doesNotContain(OWN_COPY_TEXT);
        assertThat(restored.get(erased.path()).body()).contains("\"erased\"").doesNotContain(ERASED_TEXT);
        assertThat(restored.get("/fhir/Binary/" + erasedFile).status()).isIn(404, 410);

        eventually(() -> assertThat(storedFiles(id)).contains(keptFile).doesNotContain(erasedFile));
        eventually(() -> assertThat(new ErasureResidueScanner(consortium, id, erased)
                        .files(id, new CanaryScanner(List.of(ERASED_TEXT, OWN_COPY_TEXT))))
                .isEmpty());
    }

    private void assertWorks(String id, String later) {
        MemberApiDriver restored = consortium.driver(id);
        assertThat(restored.get(kept.path()).body()).contains(kept.patient(), later);
        assertThat(restored.get("/fhir/Binary/" + keptFile).body()).contains("scan of " + kept.id());
        assertThat(restored.get(left.path() + "/reads").body()).contains("clerk", "countersign restore");
        consortium.succeed("reads verify " + consortium.settings(id, LabProgramKind.MEDICAL));

        Card shared = sharedCards.get(id);
        restored.awaitEntries(shared, ward.addObservation(shared));
        ward.awaitEntries(shared, restored.addObservation(shared));
    }

    private void backUp(String id, String out) {
        consortium.succeed("backup %s --recipient @recipient --out @%s/%s".formatted(folder(id), out, id));
    }

    private void restore(String id, String from, String options) throws IOException {
        try (Stream<Path> backups = Files.list(root.resolve(from).resolve(id))) {
            consortium.succeed("restore %s --identity @identity --into %s %s"
                    .formatted(backups.findFirst().orElseThrow(), folder(id), options));
        }
    }

    private Path folder(String id) {
        return consortium.settings(id, LabProgramKind.MEDICAL).getParent();
    }

    private List<String> storedFiles(String id) {
        return Stream.of(keptFile, erasedFile)
                .filter(file -> Stream.of("files", "attachments-of-view.db")
                        .anyMatch(store -> Files.exists(folder(id)
                                .resolve(store)
                                .resolve(file.substring(0, 2))
                                .resolve(file))))
                .toList();
    }
}
