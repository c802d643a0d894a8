package health.countersign.lab;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.app.command.CommandResult;
import health.countersign.app.console.ExitCode;
import health.countersign.app.consortium.ConsortiumDirectoryLayout;
import health.countersign.app.consortium.LocalKeyTokenIssuer;
import health.countersign.app.consortium.LocalTokenScopes;
import health.countersign.app.consortium.ProgramAddresses;
import health.countersign.app.proof.CliPackVerifier;
import health.countersign.app.proof.IndependentVerifier;
import health.countersign.app.proof.IndependentVerifier.VerifierOutput;
import health.countersign.domain.OrganizationId;
import health.countersign.lab.attack.ConsortiumClients;
import health.countersign.lab.attack.FhirSamples;
import health.countersign.rules.resource.FhirJsonCodec;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.UUID;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests a newly started consortium. The tests check which services accept the consortium's access tokens, and check the
 * pack that is exported for a card.
 */
class NewConsortiumIT {
    private static final OrganizationId HOSPITAL = new OrganizationId("hospital-a");
    private static final OrganizationId INSURER = new OrganizationId("insurer");

    @AutoClose
    private static CliFixture cli;

    @TempDir
    private Path directory;

    @BeforeAll
    static void start(@TempDir Path data) throws IOException {
        cli = CliFixture.start(data);
    }

    @Test
    void tokenForOneOrganizationIsRejectedByAnother() throws Exception {
        ProgramAddresses addresses = cli.clients().addresses();
        URI hospital = addresses.services().get(HOSPITAL);
        URI insurer = addresses.services().get(INSURER);
        LocalKeyTokenIssuer issuer = LocalKeyTokenIssuer.of(cli.clients().files());
        String own = issuer.token(HOSPITAL, "somebody", LocalTokenScopes.ALL);
        String forInsurer = issuer.tokenAt(INSURER, HOSPITAL, "somebody", LocalTokenScopes.ALL);

        assertThat(status(hospital, "/fhir/.well-known/smart-configuration", "none"))
                .as("where tokens are is told to anybody")
                .isEqualTo(200);
        assertThat(status(hospital, "/v1/cards", own)).isEqualTo(200);
        assertThat(status(addresses.notification(), "/v1/consortium", own)).isEqualTo(200);
        assertThat(status(insurer, "/v1/cards", own)).isEqualTo(401);
        assertThat(status(insurer, "/v1/cards", forInsurer))
                .as("known, and not its own")
                .isEqualTo(403);
        assertThat(status(hospital, "/v1/cards", forInsurer)).isEqualTo(401);
        assertThat(status(addresses.notification(), "/v1/consortium", forInsurer))
                .isEqualTo(401);
    }

    @Test
    void committedChangesAreVerifiedFromThePackAlone() throws Exception {
        ConsortiumDirectoryLayout files = cli.clients().files();
        Path pack = directory.resolve("own.zip");
        Path insurerPack = directory.resolve("insurer.zip");
        String card = createCard(cli.clients());
        CommandResult.runIn(files, "export", "--card", card, "--out", pack.toString())
                .ok();
        CommandResult.runIn(files, "export", "--as", "insurer", "--card", card, "--out", insurerPack.toString())
                .ok();
        String unknown = UUID.randomUUID().toString();
        assertThat(CommandResult.runIn(files, "export", "--card", unknown, "--out", pack.toString())
                        .exit())
                .isEqualTo(ExitCode.NO);

        VerifierOutput own = CliPackVerifier.run(pack, files.consortium());

        assertThat(own.exit()).as(String.join("\n", own.lines())).isEqualTo(ExitCode.OK);
        assertThat(own.lines()).contains("card %s: valid, 2 contents".formatted(card), "verified");
        assertThat(IndependentVerifier.check(pack, files.consortium())).isEqualTo(own);
        assertThat(CliPackVerifier.run(insurerPack, files.consortium()).lines())
                .contains("card %s: valid, 1 contents".formatted(card), "verified");
        assertThat(directory.toFile().list()).containsExactlyInAnyOrder("own.zip", "insurer.zip");
    }

    @Test
    void loadImportsAPatientAndReportsRateCpuTimeAndReadLatencies() throws Exception {
        CommandResult result = load(samplePatient(), "--reads");

        assertThat(result.ok().text())
                .containsPattern("imported +\\d{2,} resources of 1 patients .* resources/s with 4 clients")
                .containsPattern("CPU java \\d+ .* per 1,000 resources")
                .containsPattern("work per resource +transactions statements ")
                .containsPattern("first view of a chart +p50 +[\\d,.]+ ")
                .containsPattern("\\$match +p50 ")
                .containsPattern("possible-duplicates +p50 ");
    }

    @Test
    void loadImportsClaimsWithTheirResponsesAndCoverage() throws Exception {
        String patient = samplePatient();
        int claims = Collections.frequency(
                FhirJsonCodec.read(patient.getBytes(UTF_8)).findValuesAsText("resourceType"), "Claim");

        CommandResult result = load(patient, "--claims");

        assertThat(result.ok().text())
                .containsPattern("imported +\\d{2,} resources of 1 patients .* resources/s with 4 clients")
                .containsPattern("claims +%d of these resources".formatted(claims));
        assertThat(countAtInsurer("Claim")).isPositive().isEqualTo(claims);
        assertThat(countAtInsurer("ExplanationOfBenefit")).isEqualTo(claims);
        assertThat(countAtInsurer("Coverage")).isPositive();
    }

    @Test
    void loadFailsIfAClaimIsNotCommitted() throws Exception {
        String patient = """
                {"resourceType": "Bundle", "type": "batch", "entry": [
                 {"fullUrl": "urn:uuid:%s", "resource": {"resourceType": "Patient"}},
                 {"resource": {"resourceType": "Claim"}}]}
                """.formatted(UUID.randomUUID());

        load(patient, "--claims").is(ExitCode.NO, "1 of its resources were not committed");
    }

    private static String samplePatient() throws IOException {
        try (InputStream patient =
                new GZIPInputStream(NewConsortiumIT.class.getResourceAsStream("/patients/patient-1.json.gz"))) {
            return new String(patient.readAllBytes(), UTF_8);
        }
    }

    /** Imports one copy of a patient with {@code load --import} and another option. */
    private CommandResult load(String patient, String option) throws IOException {
        try (OutputStream file = new GZIPOutputStream(Files.newOutputStream(directory.resolve("patient.json.gz")))) {
            file.write(patient.getBytes(UTF_8));
        }
        return CommandResult.run(
                LabMain.commandLine(),
                "load",
                "--dir",
                cli.clients().files().directory().toString(),
                "--import",
                directory.toString(),
                option,
                "--warm-up",
                "0",
                "--changes",
                "1");
    }

    private static int countAtInsurer(String type) {
        return ConsortiumFixtures.succeeded(cli.clients()
                        .members()
                        .of(INSURER)
                        .get("/fhir/" + type + "?_count=1")
                        .await())
                .json()
                .getInteger("total");
    }

    @Test
    void exportReportsUnreadableOrMalformedInput() throws Exception {
        ConsortiumDirectoryLayout files = new ConsortiumDirectoryLayout(directory.resolve("none"));

        CommandResult unread = CommandResult.runIn(files, "export");
        CommandResult malformed = CommandResult.runIn(files, "export", "--card", "x");

        assertThat(List.of(unread.exit(), malformed.exit())).containsOnly(ExitCode.USAGE);
        assertThat(unread.text()).contains("cannot read the consortium file").doesNotContain("\tat ");
        assertThat(malformed.text()).contains("'x' is not a valid id for a card");
        assertThat(directory).isEmptyDirectory();
    }

    /**
     * Creates a card with a Patient and an Observation. All members may read the Patient, but only medical
     * organizations may read the Observation.
     */
    private static String createCard(ConsortiumClients clients) {
        String patient = UUID.randomUUID().toString();
        String card =
                ConsortiumFixtures.open(clients, HOSPITAL, patient).await().card();
        ConsortiumFixtures.add(
                        clients,
                        HOSPITAL,
                        card,
                        FhirSamples.observation(UUID.randomUUID().toString(), patient, 37.5))
                .await();
        return card;
    }

    private static int status(URI service, String path, String token) throws IOException, InterruptedException {
        return ConsortiumFixtures.send(ConsortiumFixtures.request(service.resolve(path), token))
                .statusCode();
    }
}
