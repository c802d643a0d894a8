package health.countersign.lab;

import static health.countersign.platform.http.JsonTemplates.objects;
import static health.countersign.processes.Eventually.eventually;
import static health.countersign.processes.Eventually.until;
import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.app.command.CommandResult;
import health.countersign.app.console.ExitCode;
import health.countersign.app.console.LogConfigurator;
import health.countersign.app.consortium.ConsortiumDirectoryLayout;
import health.countersign.app.proof.IndependentVerifier;
import health.countersign.client.Change;
import health.countersign.client.Response;
import health.countersign.domain.OrganizationId;
import health.countersign.lab.attack.ConsortiumClients;
import health.countersign.lab.client.AcceptedChange;
import health.countersign.lab.client.OutcomeCollector.Outcome;
import health.countersign.lab.demo.DemoClientSession;
import health.countersign.lab.local.FeatureEnabler;
import health.countersign.lab.local.LocalConsortium;
import health.countersign.processes.CommandRunner;
import health.countersign.processes.SampleDataLocator;
import io.vertx.core.json.JsonObject;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.apache.commons.io.file.PathUtils;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that the current code can start a local consortium from a data directory written by an earlier release. */
class ReleasedDataIT {
    private static final OrganizationId HOSPITAL = new OrganizationId("hospital-a");
    private static final String CARD = "8c93fc7f-74fe-40e7-aa3e-fe374d40cdea";
    private static final int CHANGES = 5;

    @TempDir
    private Path directory;

    @BeforeEach
    void quietLogging() {
        LogConfigurator.quiet(false);
    }

    @Test
    void readsCorrectsVerifiesAndRotatesKeysOnReleasedData() throws Exception {
        ConsortiumDirectoryLayout files = unpack("data-e559c07.tgz");
        byte[] agreed = Files.readAllBytes(files.consortium());
        Path pack = directory.resolve("card.zip");

        try (LocalConsortium local = ConsortiumFixtures.startLocal(files);
                DemoClientSession demoSession = new DemoClientSession(files)) {
            assertThat(local.running().consortium().lanes()).hasSize(4);
            ConsortiumClients clients = demoSession.clients();
            JsonObject before = observation(clients, HOSPITAL);
            assertThat(value(before)).isEqualTo(128.5);
            assertThat(changes(clients)).isEqualTo(CHANGES);
            assertThat(searchPressures(clients, HOSPITAL)).contains(128.5);
            assertThat(searchPressures(clients, new OrganizationId("clinic"))).contains(128.5);

            enableFeatures(files);
            String correction = correct(clients, before, 131);

            assertThat(clients.outcomes().of(correction).await()).matches(Outcome::isCommitted);
            for (String reader : List.of("hospital-a", "hospital-b", "clinic")) {
                JsonObject after = awaitObservation(clients, new OrganizationId(reader), correction);
                assertThat(value(after)).as(reader).isEqualTo(131);
            }
            assertThat(changes(clients)).isEqualTo(CHANGES + 1);
            assertThat(run(files, "verify")).contains("lane 0: valid, 9 transactions, 6 changes", "verified");
            rotateKeysAndCorrectAgain(local, files, clients, correction);
            run(files, "export", "--card", CARD, "--out", pack.toString());
        }

        List<String> verdict = verifyPack(files, pack);
        assertThat(verdict)
                .contains("card %s: valid, %d contents".formatted(CARD, CHANGES + 2))
                .endsWith("verified");
        assertThat(IndependentVerifier.check(pack, files.consortium()).lines()).isEqualTo(verdict);
        assertThat(files.consortium()).hasBinaryContent(agreed);
    }

    @Test
    void skipsEntriesImportedByEarlierVersionAndAmends() throws Exception {
        ConsortiumDirectoryLayout files = unpack("data-5511a7d0.tgz");
        Path export = Files.writeString(directory.resolve("export.ndjson"), """
            {"resourceType":"Patient","id":"r1","identifier":[{"system":"urn:x","value":"rel-3"}],\
            "name":[{"family":"Dritte","given":["Max"]}],"birthDate":"1950-01-02"}
            {"resourceType":"Encounter","id":"v1","status":"finished","class":{"code":"AMB"},\
            "subject":{"reference":"Patient/r1"},\
            "period":{"start":"2026-12-02T08:00:00Z","end":"2026-12-02T09:00:00Z"}}
            {"resourceType":"Claim","id":"k1","status":"active","type":{"coding":\
            [{"system":"http://terminology.hl7.org/CodeSystem/claim-type","code":"professional"}]},\
            "use":"claim","patient":{"reference":"Patient/r1"},"created":"2026-12-03",\
            "provider":{"display":"P"},"priority":{"coding":[{"code":"normal"}]},\
            "insurance":[{"sequence":1,"focal":true,"coverage":{"display":"Plan"}}],\
            "item":[{"sequence":1,"productOrService":{"text":"visit"},\
            "net":{"value":120.0,"currency":"EUR"},"encounter":[{"reference":"Encounter/v1"}]}],\
            "total":{"value":120.0,"currency":"EUR"}}
            """);

        try (LocalConsortium local = ConsortiumFixtures.startLocal(files);
                DemoClientSession demoSession = new DemoClientSession(files)) {
            assertThat(local.addresses().services()).containsKey(HOSPITAL);
            amend(local, files);
            assertThat(run(files, "consortium", "status"))
                    .anyMatch(line -> line.contains("enabled: admission, relationships."));
            amend(local, files);
            assertThat(run(files, "submit", export.toString()))
                    .contains("  committed        0", "  already there    3")
                    .anyMatch(line -> line.startsWith("card 2905bf41-8840-46b9-9e3e-0dd2f417f457"));
            Release9781805cAssertions.assertClaimKeepsItsVerdict(
                    demoSession.clients(), "2905bf41-8840-46b9-9e3e-0dd2f417f457", 120);
            assertThat(run(files, "verify")).endsWith("verified");
        }
    }

    @Test
    void everythingThatRelease9781805cStoredIsReadable() throws Exception {
        ConsortiumDirectoryLayout files = unpack("data-9781805c.tgz");
        markAttachmentUnreadable(files.organization(new OrganizationId("hospital-b")));

        try (LocalConsortium local = ConsortiumFixtures.startLocal(files);
                DemoClientSession demoSession = new DemoClientSession(files)) {
            assertThat(local.addresses().services()).hasSize(5);
            eventually(() -> assertThat(versions(files)).containsOnly(3L));
            Release9781805cAssertions stored = new Release9781805cAssertions(files, demoSession.clients());
            stored.resultsFromBeforeAndAfterTheKeyRotationAreReadable();
            stored.attachmentIsServedByEveryReader();
            stored.consentStillOpensTheCardAndItsClaim();
            stored.claimKeepsItsVerdict();
            stored.erasedSectionStaysErased();
            stored.linkedCardsAreOnePerson(directory.resolve("linked.zip"));
            stored.webhookKeepsItsFilterAndDeliveryLog();
            stored.webhookCanBeDeleted();
            enableFeatures(files);
            stored.gatewaysContinueWithTheirJournals();
            stored.storedPackIsValid();
            eventually(() -> run(files, "consortium", "rebuild-ledger", "--check"));
            stored.hospitalWritesWithItsRotatedKeys();
            assertThat(run(files, "verify")).endsWith("verified");
        }
    }

    @Test
    void everythingThatRelease41ea2709StoredIsReadable() throws Exception {
        ConsortiumDirectoryLayout files = unpack("data-41ea2709.tgz");

        try (LocalConsortium local = ConsortiumFixtures.startLocal(files);
                DemoClientSession demoSession = new DemoClientSession(files)) {
            assertThat(local.addresses().services()).hasSize(5);
            Release41ea2709Assertions stored = new Release41ea2709Assertions(files, demoSession.clients());
            stored.servicesServeAllRecords();
            stored.gatewaysContinueWithTheirJournals();
            stored.storedPackIsValid();
            stored.checkIsRefusedWithoutTheAmendment();
            amend(local, files);
            stored.newChangesCommitUnderTheStoredRestrictions();
            stored.checkIsStoredAfterTheAmendment();
            new ReleasedMergeAssertions(files, demoSession.clients(), HOSPITAL).cdaDocumentMerges();
            assertThat(run(files, "verify")).endsWith("verified");
        }
    }

    @Test
    void backupOfRelease41ea2709RestoresALostOrganization() throws Exception {
        ConsortiumDirectoryLayout files = unpack("data-41ea2709.tgz");
        PathUtils.deleteDirectory(files.organization(HOSPITAL));

        CommandResult.runAt(
                        files.directory(),
                        "restore @backups/hospital-a-20261231T101812Z.age --identity @backup.identity"
                                + " --into @organizations/hospital-a")
                .is(ExitCode.OK, "restored the read model", "restored the access audit log up to row 156");

        try (LocalConsortium local = ConsortiumFixtures.startLocal(files);
                DemoClientSession demoSession = new DemoClientSession(files)) {
            assertThat(local.addresses().services()).containsKey(HOSPITAL);
            Release41ea2709Assertions stored = new Release41ea2709Assertions(files, demoSession.clients());
            stored.servicesServeAllRecords();
            enableFeatures(files);
            stored.newChangesCommitUnderTheStoredRestrictions();
            CommandResult.runAt(files.organization(HOSPITAL), "reads verify @medical.yaml")
                    .ok();
            assertThat(run(files, "verify")).endsWith("verified");
        }
    }

    @Test
    void everythingThatReleaseAb3dc195StoredIsReadable() throws Exception {
        ConsortiumDirectoryLayout files = unpack("data-ab3dc195.tgz", "data-ab3dc195");

        try (LocalConsortium local = ConsortiumFixtures.startLocal(files);
                DemoClientSession demoSession = new DemoClientSession(files)) {
            assertThat(local.addresses().services()).hasSize(5);
            ReleaseAb3dc195Assertions stored = new ReleaseAb3dc195Assertions(files, demoSession.clients());
            stored.servicesServeAllRecords();
            enableFeatures(files);
            stored.servicesServeAllRecords();
            stored.storedPackIsValid();
            stored.openClaimsArePaidAndCorrected();
            stored.newChangeCommits();
            new ReleasedMergeAssertions(files, demoSession.clients(), new OrganizationId("clinic")).fhirImportMerges();
            assertThat(run(files, "verify")).endsWith("verified");
        }
    }

    @Test
    void backupOfReleaseAb3dc195RestoresALostOrganization() throws Exception {
        ConsortiumDirectoryLayout files = unpack("data-ab3dc195.tgz", "data-ab3dc195");
        PathUtils.deleteDirectory(files.organization(HOSPITAL));

        CommandResult.runAt(
                        files.directory(),
                        "restore @backups/hospital-a-20270105T161508Z.age --identity @backup.identity"
                                + " --into @organizations/hospital-a")
                .is(ExitCode.OK, "restored the read model", "restored the access audit log");

        try (LocalConsortium local = ConsortiumFixtures.startLocal(files);
                DemoClientSession demoSession = new DemoClientSession(files)) {
            assertThat(local.addresses().services()).containsKey(HOSPITAL);
            ReleaseAb3dc195Assertions stored = new ReleaseAb3dc195Assertions(files, demoSession.clients());
            stored.servicesServeAllRecords();
            stored.newChangeCommits();
            assertThat(run(files, "verify")).endsWith("verified");
        }
    }

    @Test
    void everythingThatANetworkOfReleaseAb3dc195StoredIsReadable() throws Exception {
        ConsortiumDirectoryLayout files = unpack("data-ab3dc195-network.tgz", "data-ab3dc195-network");

        try (LocalConsortium local = ConsortiumFixtures.startLocal(files);
                DemoClientSession demoSession = new DemoClientSession(files)) {
            assertThat(local.addresses().services()).hasSize(8);
            ConsortiumClients clients = demoSession.clients();
            ReleasedSnapshot snapshot = new ReleasedSnapshot(files, clients);
            eventually(snapshot::assertServedUnchanged);
            ReleasedNetworkAssertions network = new ReleasedNetworkAssertions(files, clients);
            network.writeProfiles();
            enableFeatures(files);
            snapshot.assertServedUnchanged();
            network.openClaimsArePaidAndCorrectedOnlyInTheirRelationships();
            ConsortiumFixtures.open(clients, new OrganizationId("north"), "after-upgrade")
                    .await();
            new ReleasedMergeAssertions(files, clients, new OrganizationId("north")).hl7v2MessageMerges();
            assertThat(run(files, "verify")).endsWith("verified");
        }
    }

    /**
     * Simulates a bug in release 9781805c. That release marked an intact attachment as unreadable if a read of the
     * attachment's file was interrupted. The upgrade must correct this mark in the database.
     */
    private static void markAttachmentUnreadable(Path organization) throws SQLException {
        try (Connection view = DriverManager.getConnection("jdbc:sqlite:" + organization.resolve("view/view.db"));
                Statement statement = view.createStatement()) {
            assertThat(statement.executeUpdate("UPDATE attachments SET state = 'unreadable'"))
                    .isOne();
        }
    }

    private static void rotateKeysAndCorrectAgain(
            LocalConsortium local, ConsortiumDirectoryLayout files, ConsortiumClients clients, String earlier) {
        String address = local.addresses().services().get(HOSPITAL).toString();
        amend(local, files, "--new-keys", "--address", address);
        String withNewKeys = correct(clients, awaitObservation(clients, HOSPITAL, earlier), 135);
        assertThat(value(awaitObservation(clients, new OrganizationId("clinic"), withNewKeys)))
                .isEqualTo(135);
        awaitObservation(clients, HOSPITAL, withNewKeys);
    }

    /** Enables the protocol features that the release lacked, as {@code countersign up} does. */
    private static void enableFeatures(ConsortiumDirectoryLayout files) {
        List<String> reports = new ArrayList<>();
        FeatureEnabler.apply(files, reports::add);
        assertThat(reports).last().asString().startsWith("enabling").contains("relationships");
    }

    /**
     * Amends the consortium document: the hospital proposes the new version and the required members sign it. Then
     * waits until the new version takes effect on every lane.
     */
    private static void amend(LocalConsortium local, ConsortiumDirectoryLayout files, String... options) {
        long next = versions(files).get(0) + 1;
        String[] amend = Stream.concat(Stream.of("consortium", "amend"), Stream.of(options))
                .toArray(String[]::new);
        String fingerprint = CommandResult.runIn(files, amend).ok().fingerprint();
        String file = files.directory().resolve("amendment.json").toString();
        List<OrganizationId> signers = next == 2
                ? List.copyOf(local.addresses().services().keySet())
                : List.of(HOSPITAL, new OrganizationId("clinic"), new OrganizationId("insurer"));
        signers.forEach(
                id -> run(files, "consortium", "agree", file, "--as", id.value(), "--fingerprint", fingerprint));
        eventually(() -> assertThat(versions(files)).containsOnly(next));
    }

    /** Returns the version of the consortium document in force on each lane, as the hospital reports it. */
    private static List<Long> versions(ConsortiumDirectoryLayout files) {
        return new JsonObject(String.join("", run(files, "status", "--json")))
                .getJsonArray("lanes").stream()
                        .map(lane -> ((JsonObject) lane).getLong("version"))
                        .toList();
    }

    private ConsortiumDirectoryLayout unpack(String name) {
        return unpack(name, "data");
    }

    private ConsortiumDirectoryLayout unpack(String name, String folder) {
        CommandRunner.run(
                directory,
                "tar",
                "-xzf",
                SampleDataLocator.sharedPath("releases/" + name).toString());
        return new ConsortiumDirectoryLayout(directory.resolve(folder));
    }

    /** Returns the card's blood pressure entry as this organization has it. */
    private static JsonObject observation(ConsortiumClients clients, OrganizationId organization) {
        Response card = clients.retrying()
                .sendUntilFound(() -> clients.members().card(organization, CARD))
                .await();
        assertThat(card.isSuccess()).as(card.problem().toString()).isTrue();
        return objects(card.json(), "/sections/medical/entries").stream()
                .filter(entry -> entry.getString("id").equals("bp-1"))
                .findFirst()
                .orElseThrow();
    }

    /** Waits until the organization has applied the change, and returns the blood pressure entry. */
    private static JsonObject awaitObservation(ConsortiumClients clients, OrganizationId organization, String change) {
        return until(
                () -> observation(clients, organization),
                entry -> entry.getString("version").equals(change));
    }

    /**
     * Returns the systolic blood pressures that a FHIR search finds. The search uses a parameter that the released
     * versions did not support.
     */
    private static List<Double> searchPressures(ConsortiumClients clients, OrganizationId organization) {
        Response found = clients.retrying()
                .send(() ->
                        clients.members().of(organization).get("/fhir/Observation?code=8480-6&value-quantity=gt100"))
                .await();
        assertThat(found.isSuccess()).as(found.problem().toString()).isTrue();
        return found.json().getJsonArray("entry").stream()
                .map(entry -> ((JsonObject) entry).getJsonObject("resource"))
                .filter(resource -> resource.containsKey("valueQuantity"))
                .map(resource -> resource.getJsonObject("valueQuantity").getDouble("value"))
                .toList();
    }

    private static double value(JsonObject entry) {
        return entry.getJsonObject("resource").getJsonObject("valueQuantity").getDouble("value");
    }

    private static int changes(ConsortiumClients clients) {
        return clients.members()
                .of(HOSPITAL)
                .get("/v1/cards/" + CARD + "/history")
                .await()
                .json()
                .getJsonArray("changes")
                .size();
    }

    /** Submits a correction of the entry and returns the change id. */
    private static String correct(ConsortiumClients clients, JsonObject entry, double value) {
        JsonObject resource = entry.getJsonObject("resource").copy();
        resource.getJsonObject("valueQuantity").put("value", value);
        Change change = Change.of("read again")
                .entry(resource.toBuffer().getBytes())
                .with("bases", new JsonObject().put("Observation/bp-1", entry.getString("version")));
        String key = UUID.randomUUID().toString();
        Response reply = clients.retrying()
                .send(() -> clients.members().submit(HOSPITAL, CARD, change, key))
                .await();
        assertThat(reply.isSuccess()).as(reply.problem().toString()).isTrue();
        return AcceptedChange.of(reply).change();
    }

    private static List<String> verifyPack(ConsortiumDirectoryLayout files, Path pack) {
        String consortium = files.consortium().toString();
        return run(files, "verify", "--pack", pack.toString(), "--consortium", consortium);
    }

    /** Runs a command that must succeed, and returns its output lines. */
    private static List<String> run(ConsortiumDirectoryLayout files, String... arguments) {
        return CommandResult.runIn(files, arguments).ok().lines();
    }
}
