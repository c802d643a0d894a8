package health.countersign.gateway.hl7v2;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.gateway.x12.ExampleClaimFiles;
import health.countersign.gateway.x12.syntax.Envelope;
import health.countersign.processes.Pyx12Extension;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.apache.commons.io.function.Uncheck;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** A gateway that can serve a payer or a provider, with one claim and the payer's example checks. */
abstract class CheckRemittanceTestBase {
    @RegisterExtension
    static final Pyx12Extension PYX12 = new Pyx12Extension();

    static final String KNOWN = "CLP*P-1001*1*185.5*80**12*ICN-1~CAS*CO*45*105.5~NM1*QC*1*MUNOZ*ELENA~";
    static final String PAPER =
            "CLP*PAPER-1*1*50*40**12*ICN-2~NM1*QC*1*ROE*CY****MI*M-200~SVC*HC:99212*50*40~CAS*CO*45*10~";
    static final String OFFSET = "PLB*1234567893*20261231*WO:OLD-77 DOE*30~";
    static final String CHECK = remittance("90", KNOWN + PAPER + OFFSET);
    static final String CAPITATION = remittance("1500", "PLB*1234567893*20261231*CT:APRIL*-1500~");

    @TempDir
    Path directory;

    GatewayFixture fixture;
    StubCheckService service;
    ObjectNode claim;

    @BeforeEach
    void start() throws IOException {
        fixture = new GatewayFixture(directory);
        service = new StubCheckService(fixture.service);
        claim = ExampleClaimFiles.claims(ExampleClaimFiles.PROFESSIONAL).get(0);
        claim.putObject("patient").put("reference", "Patient/p");
        store(claim);
        store((ObjectNode) StubService.json("""
                {"resourceType": "Patient", "id": "p", "name": [{"family": "Muñoz", "given": ["Elena"]}]}"""));
        servePayer(Map.of());
    }

    @AfterEach
    void stop() {
        fixture.vertx.close().await();
    }

    static String remittance(String amount, String lines) {
        return ExampleClaimFiles.interchange(
                Envelope.Kind.REMITTANCE, """
                BPR*I*%s*C*ACH*CCP*01*011000015*DA*55501234*1391000001**01*021000021*DA*77709876*20260321~
                TRN*1*EFT-7*1391000001~N1*PR*PRAIRIE MUTUAL~N3*1 STATE ST~N4*MADISON*WI*53703~REF*2U*60054~
                PER*BL*EDI DESK*TE*5550100200~N1*PE*LAKESIDE*XX*1234567893~%s%s
                """.formatted(amount, lines.startsWith("CLP") ? "LX*1~" : "", lines));
    }

    void alterJournal(String sql) throws SQLException {
        try (Connection journal =
                        DriverManager.getConnection("jdbc:sqlite:" + directory.resolve("journal/journal.db"));
                Statement statement = journal.createStatement()) {
            statement.execute(sql);
        }
    }

    void store(ObjectNode resource) {
        fixture.service.resources.put(
                resource.path("resourceType").asText() + "/"
                        + resource.path("id").asText(),
                resource);
    }

    List<ObjectNode> responses() {
        return List.copyOf(fixture.service.resources.values()).stream()
                .filter(resource -> resource.path("resourceType").asText().equals("ClaimResponse"))
                .toList();
    }

    void servePayer(Map<String, Object> payees) {
        fixture.stop();
        fixture.start(Map.of("x12", Map.of("role", "payer", "payees", payees)));
    }

    /** Starts the watched folder, at a time at which no check waits for its responses any longer. */
    void serveProvider() {
        serveProvider("3d");
    }

    void serveProvider(String checkWait) {
        fixture.stop();
        fixture.advanceClock(Duration.ofSeconds(20));
        fixture.start(Map.of("x12", Map.of("folder", "x12", "remittances", "20ms", "check-wait", checkWait)));
    }

    /** Posts a file until its claims and its checks have the expected states or reasons, and returns the report. */
    JsonNode send(String file, String expected) {
        AtomicReference<JsonNode> report = new AtomicReference<>();
        eventually(() -> {
            report.set(StubService.json(
                    fixture.http("POST", "/v1/remittances", file).body()));
            assertThat(Stream.of("claims", "checks")
                            .flatMap(field -> report.get().path(field).valueStream())
                            .map(status -> status.path("reason")
                                    .asText(status.path("state").asText())
                                    .replaceFirst(":.*", "")))
                    .as("%s", report.get())
                    .containsExactly(expected.split(" "));
        });
        return report.get();
    }

    /** Returns the segments of the office's 835, followed by the codes of its notices. */
    List<String> office(String query) {
        JsonNode report = StubService.json(
                fixture.http("GET", "/v1/remittances?format=json&" + query, "").body());
        return Stream.concat(
                        PYX12.add(report.at("/answers/835").asText()).lines().map(line -> line.replace("~", "")),
                        report.path("notices").findValuesAsText("code").stream())
                .toList();
    }

    List<String> awaitFiles(int count) throws IOException {
        eventually(() -> assertThat(files(".835")).hasSize(count));
        return files(".835");
    }

    void awaitPolls() {
        int before = service.checkSearches.get();
        eventually(() -> assertThat(service.checkSearches).hasValueGreaterThan(before + 2));
    }

    List<String> files(String suffix) throws IOException {
        try (Stream<Path> all = Files.list(directory.resolve("x12/out"))) {
            return all.filter(file -> file.toString().endsWith(suffix))
                    .map(file -> PYX12.add(Uncheck.get(() -> Files.readString(file))))
                    .toList();
        }
    }

    static void eventually(ThrowingRunnable assertion) {
        GatewayFixture.await()
                .pollInterval(Duration.ofMillis(50))
                .atMost(Duration.ofSeconds(10))
                .untilAsserted(assertion);
    }
}
