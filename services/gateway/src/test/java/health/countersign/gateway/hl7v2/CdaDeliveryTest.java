package health.countersign.gateway.hl7v2;

import static health.countersign.gateway.cda.ExampleDocuments.allergy;
import static health.countersign.gateway.cda.ExampleDocuments.document;
import static health.countersign.gateway.cda.ExampleDocuments.entry;
import static health.countersign.gateway.cda.ExampleDocuments.measurement;
import static health.countersign.gateway.cda.ExampleDocuments.problem;
import static health.countersign.gateway.cda.ExampleDocuments.snomed;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Sends CDA documents to a gateway, which writes them with the same patient writer as HL7 v2 messages. */
class CdaDeliveryTest {
    private static final String ASTHMA = problem("", "195967001", "Asthma");
    private static final String CANCER = problem("", "363346000", "Cancer");

    private GatewayFixture fixture;

    @BeforeEach
    void start(@TempDir Path directory) throws IOException {
        fixture = new GatewayFixture(directory);
    }

    @AfterEach
    void stop() {
        fixture.stop();
        fixture.vertx.close().await();
    }

    /** Sends a document, and returns the gateway's report once the document is delivered or refused. */
    private JsonNode send(String xml) {
        HttpResponse<String> response = fixture.http("POST", "/v1/documents", xml);
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
        String path = "/v1/messages/"
                + StubService.json(response.body()).path("message").asText();
        return GatewayFixture.await()
                .atMost(GatewayFixture.TIMEOUT)
                .until(
                        () -> StubService.json(fixture.http("GET", path, "").body()),
                        report -> report.path("state").asText().matches("delivered|refused"));
    }

    private void deliver(String xml) {
        JsonNode report = send(xml);
        assertThat(report.path("state").asText()).as(report.toString()).isEqualTo("delivered");
    }

    private List<String> stored(String type, String pointer) {
        return fixture.service.of("P1", type).stream()
                .map(resource -> resource.at(pointer).asText())
                .toList();
    }

    private static String version(int number) {
        return "<setId root='2.999.6' extension='S'/><versionNumber value='" + number + "'/>";
    }

    @Test
    void entriesNameTheirDocumentAndAreWrittenOnce() {
        String xml = document("", "<title>Problems</title><text>Asthma</text>" + ASTHMA + ASTHMA);
        deliver(xml);
        int writes = fixture.service.writes.get();
        deliver(xml);
        assertThat(fixture.service.writes).hasValue(writes);
        assertThat(stored("Condition", "/extension/0/valueReference/reference"))
                .containsExactly("DocumentReference/"
                        + stored("DocumentReference", "/id").get(0));
        assertThat(Base64.getDecoder()
                        .decode(stored("DocumentReference", "/content/1/attachment/data")
                                .get(0)))
                .asString(UTF_8)
                .isEqualTo("Problems\nAsthma");
        deliver(document("", ASTHMA + CANCER));
        assertThat(stored("Condition", "/code/coding/0/display")).containsExactly("Asthma", "Cancer");
        assertThat(stored("DocumentReference", "/status")).containsExactly("current", "current");
    }

    @Test
    void reportsCountsAndReasons() {
        HttpResponse<String> accepted =
                fixture.http("POST", "/v1/messages?format=cda", document("", ASTHMA + "<entry/>"));
        assertThat(accepted.headers().firstValue("content-type")).contains("application/json");
        assertThat(StubService.json(accepted.body()).at("/mapped/problem").asInt())
                .isEqualTo(1);
        assertThat(StubService.json(accepted.body()).at("/leftOut/0/kind").asText())
                .isEqualTo("other");
        HttpResponse<String> rejected = fixture.http("POST", "/v1/documents", "<Bundle/>");
        assertThat(rejected.statusCode()).isEqualTo(422);
        assertThat(rejected.body()).contains("not a CDA document");
        assertThat(fixture.http("POST", "/v1/documents", "<a/>", fixture.token("hospital-a", "cards:read"))
                        .statusCode())
                .isEqualTo(403);
    }

    @Test
    void nextVersionRetractsWhatItOmits() {
        deliver(document(version(1), ASTHMA + CANCER));
        deliver(document(version(3), ASTHMA));
        deliver(document(version(2), CANCER));
        assertThat(stored("DocumentReference", "/status")).containsExactly("superseded", "current", "superseded");
        assertThat(stored("Condition", "/verificationStatus/coding/0/code")).containsExactly("", "entered-in-error");
    }

    @Test
    void relatedDocumentReplacesItsParent() {
        deliver(document("", CANCER));
        deliver(document(
                "<id root='2.999.5' extension='D2'/><relatedDocument typeCode='RPLC'><parentDocument>"
                        + "<id root='2.999.5' extension='D1'/></parentDocument></relatedDocument>",
                ASTHMA));
        assertThat(stored("DocumentReference", "/status")).containsExactly("superseded", "current");
        assertThat(stored("DocumentReference", "/relatesTo/0/target/reference").get(1))
                .endsWith(stored("DocumentReference", "/id").get(0));
    }

    @Test
    void olderDocumentDoesNotUndoNewerOne() {
        String peanut = snomed("code", "762952008", "Peanut");
        deliver(document("", allergy("", peanut)));
        deliver(document("<effectiveTime value='20200101'/>", allergy("negationInd='true'", peanut)));
        assertThat(stored("AllergyIntolerance", "/clinicalStatus/coding/0/code"))
                .containsExactly("active");
    }

    @Test
    void refusesAnotherPersonUnderTheSameIdentifier() {
        deliver(document("", ASTHMA));
        JsonNode report = send(document("", CANCER).replace("Anna", "Berta").replace("19800203", "19510708"));
        assertThat(report.path("reason").asText())
                .startsWith("patient-mismatch")
                .contains("recordTarget");
        assertThat(stored("DocumentReference", "/id")).hasSize(1);
        assertThat(stored("Condition", "/id")).hasSize(1);
    }

    @Test
    void visitInHeaderAndSectionIsOneRestrictedEncounter() {
        String visit = "<id root='2.999.7' extension='V1'/><effectiveTime value='20260228'/>";
        deliver(document(
                "<confidentialityCode code='R'/><componentOf><encompassingEncounter>" + visit
                        + "</encompassingEncounter></componentOf>",
                entry("encounter", 49, "", visit)));
        assertThat(stored("Encounter", "/meta/security/0/code")).containsExactly("R");
        assertThat(stored("DocumentReference", "/meta/security/0/code")).containsExactly("R");
        assertThat(stored("Patient", "/meta/security/0/code")).containsExactly("");
    }

    @Test
    void largeDocumentTakesSeveralWrites() {
        deliver(document(
                "",
                IntStream.range(0, 150)
                        .mapToObj(i -> entry(
                                "organizer",
                                1,
                                "",
                                snomed("code", "P" + i, "Panel") + measurement(2, "T" + i, "<value value='1'/>")))
                        .collect(Collectors.joining())));
        assertThat(fixture.service.writes).hasValue(3);
        assertThat(stored("DiagnosticReport", "/result/0/reference"))
                .hasSize(150)
                .allMatch(reference -> reference.startsWith("Observation/"));
    }

    @Test
    void endpointNamedCdaKeepsItsName() {
        fixture.stop();
        fixture.start(Map.of("mllp", Map.of("cda", Map.of("port", 0))));
        assertThat(fixture.http("POST", "/v1/messages?format=cda", GatewayFixture.message("ADT^A31", "P1"))
                        .body())
                .contains("MSA|AA");
        assertThat(fixture.http("POST", "/v1/documents", document("", "")).statusCode())
                .isEqualTo(409);
    }
}
