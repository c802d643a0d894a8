package health.countersign.gateway.hl7v2;

import static health.countersign.gateway.hl7v2.feed.VersionedServer.patient;
import static health.countersign.gateway.hl7v2.feed.VersionedServer.report;
import static health.countersign.gateway.hl7v2.feed.VersionedServer.resource;
import static health.countersign.gateway.hl7v2.feed.VersionedServer.result;
import static health.countersign.gateway.hl7v2.feed.VersionedServer.visit;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.gateway.hl7v2.feed.VersionedServer;
import java.io.IOException;
import java.nio.file.Path;
import java.time.OffsetDateTime;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that a gateway reads the messages of another gateway's feed as the same record. */
@Tag("campaign")
class FeedRoundTripTest {
    private final VersionedServer source = new VersionedServer();
    private GatewayFixture receiver;

    @BeforeEach
    void start(@TempDir Path directory) throws IOException {
        receiver = new GatewayFixture(directory);
        forward(patient("p1", "'address': [{'city': 'Ulm'}]"));
    }

    @AfterEach
    void stop() {
        receiver.vertx.close().await();
    }

    @Test
    void visitHasTheSameStateAfterEveryChange() throws IOException {
        for (String step : List.of(
                "in-progress ICU", "in-progress W2", "finished W2", "finished W3", "in-progress W3", "cancelled W3")) {
            String[] parts = step.split(" ", -1);
            forward(visit(parts[0], "IMP", parts[1]));

            JsonNode visit = only("Encounter");
            assertThat(visit.path("status").asText()).as(step).isEqualTo(parts[0]);
            assertThat(visit.at("/class/code").asText()).isEqualTo("IMP");
            assertThat(visit.path("location").findValuesAsText("display")).endsWith(parts[1]);
            assertThat(OffsetDateTime.parse(visit.at("/period/start").asText())).isEqualTo("2026-12-20T08:00:00Z");
            assertThat(visit.path("period").has("end")).as(step).isEqualTo(parts[0].equals("finished"));
        }
    }

    @Test
    void correctionsAndWithdrawalsReachTheOriginalResults() throws IOException {
        forward(report("final", "k1", "k2"), result("k1", "final", "7.90"), result("k2", "final", "5.0"));
        assertThat(results()).containsExactly("final 7.90", "final 5.0");

        forward(result("k1", "corrected", "4.10"));
        assertThat(results()).containsExactly("corrected 4.10", "final 5.0");

        forward(report("corrected", "k1"), result("k2", "entered-in-error", "5.0"));
        assertThat(results()).containsExactly("corrected 4.10", "entered-in-error 5.0");
        assertThat(only("DiagnosticReport").path("status").asText()).isEqualTo("corrected");
    }

    @Test
    void documentKeepsItsContent() throws IOException {
        String content = "'content': [{'attachment': {'contentType': 'application/pdf', 'data': 'JVBERi0x'}}]";
        forward(resource("DocumentReference", "d1", "current", content));

        JsonNode attachment = only("DocumentReference").at("/content/0/attachment");
        assertThat(attachment.path("contentType").asText()).isEqualTo("application/pdf");
        assertThat(Base64.getDecoder().decode(attachment.path("data").asText()))
                .asString()
                .isEqualTo("%PDF-1");
    }

    @Test
    void removedAddressIsRemoved() throws IOException {
        assertThat(only("Patient").at("/address/0/city").asText()).isEqualTo("Ulm");

        forward(patient("p1", ""));

        assertThat(only("Patient").has("address")).isFalse();
        assertThat(only("Patient").path("birthDate").asText()).isEqualTo("1980-02-03");
    }

    @Test
    void mergeAndUnlinkChangeTheSamePatients() throws IOException {
        forward(patient("p2", ""));

        forward(patient("p2", "'link': [{'type': 'replaced-by', 'other': {'reference': 'Patient/p1'}}]"));
        assertThat(links()).containsExactlyInAnyOrder("p1 replaces p2", "p2 replaced-by p1");

        forward(patient("p2", ""));
        assertThat(links()).isEmpty();
    }

    @Test
    void visitKeepsItsStatusAndClassFromPlanningToReadmission() throws IOException {
        for (String step : List.of(
                "planned EMER",
                "arrived EMER",
                "in-progress IMP",
                "in-progress IMP",
                "in-progress AMB",
                "finished AMB",
                "planned IMP",
                "cancelled IMP",
                "in-progress IMP")) {
            String[] parts = step.split(" ", -1);
            forward(visit(parts[0], parts[1], "W2"));

            assertThat(lines("Encounter", "/status", "/class/code")).containsExactly(step);
        }
    }

    @Test
    void expectedEndOfAVisitIsNotADischarge() throws IOException {
        forward(visit("finished", "IMP", "ICU"));
        forward(visit("finished", "IMP", "ICU").replace("finished", "in-progress"));
        forward(visit("finished", "IMP", "W2").replace("finished", "in-progress"));

        assertThat(lines("Encounter", "/status", "/period/end")).containsExactly("in-progress");
    }

    @Test
    void transferNamesAReferencedLocation() throws IOException {
        source.commit("{'resourceType': 'Location', 'id': 'w2', 'name': 'West'}");
        forward(visit("in-progress", "IMP", "ICU"));
        forward(visit("in-progress", "IMP", "Location/w2").replace("display", "reference"));

        assertThat(lines("Encounter", "/location/0/location/display")).containsExactly("West");
    }

    @Test
    void anotherOrganizationCorrectsAndCancelsTheOriginalReport() throws IOException {
        forward(report("final", "k1"), result("k1", "final", "7.9"));
        source.writeAs("hospital-b");

        forward(result("k1", "corrected", "4.1"));
        assertThat(results()).containsExactly("corrected 4.1");

        forward(report("cancelled", "k1"), result("k1", "cancelled", "4.1"));
        assertThat(results()).containsExactly("cancelled 4.1");
        assertThat(lines("DiagnosticReport", "/status")).containsExactly("cancelled");
    }

    @Test
    void resultWithAnotherTimeOrCodeIsNotDoubled() throws IOException {
        forward(report("final", "k1"), result("k1", "final", "7.9"));

        forward(result("k1", "final", "7.9").replace("T07", "T08"));
        assertThat(results()).containsExactly("corrected 7.9");

        forward(result("k1", "corrected", "7.9").replace("2823-3", "2345-7"));
        assertThat(lines("Observation", "/code/coding/0/code", "/status"))
                .containsExactly("2823-3 entered-in-error", "2345-7 corrected");
    }

    @Test
    void removedConclusionAndDocumentAreRemoved() throws IOException {
        String content = "'conclusion': 'Suspicious', 'presentedForm': [{'data': 'QQ=='}]";
        forward(with(report("final", "k1"), content), result("k1", "final", "7.9"));
        assertThat(lines("DiagnosticReport", "/conclusion", "/presentedForm/0/data"))
                .containsExactly("Suspicious QQ==");

        forward(report("final", "k1"));
        assertThat(lines("DiagnosticReport", "/status", "/conclusion", "/presentedForm/0/data"))
                .containsExactly("final");
    }

    @Test
    void susceptibilityKeepsItsOrganismSpecimenCodesAndLabel() throws IOException {
        source.commit(
                resource(
                        "Observation",
                        "o1",
                        "final",
                        "'valueString': 'E. coli', 'meta': {'security': [{'code': 'V'}]}"),
                resource("Specimen", "s1", "unsatisfactory", "'condition': [{'text': 'Contaminated'}]"));
        forward(resource("Observation", "a1", "final", """
                'code': {'coding': [{'code': 'AMP'}, {'system': 'http://loinc.org', 'code': '28-1'}]},
                'valueRange': {'low': {'value': 32}}, 'interpretation': [{'coding': [{'code': 'SYN-R'}]}],
                'derivedFrom': [{'reference': 'Observation/o1'}], 'specimen': {'reference': 'Specimen/s1'}"""));

        assertThat(lines(
                        "Observation",
                        "/code/coding/1/code",
                        "/valueRange/low/value",
                        "/interpretation/0/coding/0/code",
                        "/meta/security/0/code",
                        "/note/0/text"))
                .containsExactly("28-1 32 SYN-R V Derived from: E. coli");
        assertThat(lines("Specimen", "/status", "/condition/0/text")).containsExactly("unsatisfactory Contaminated");
    }

    @Test
    void documentIsEditedReplacedAndCanceled() throws IOException {
        String type = "DocumentReference";
        String content = """
                'content': [{'attachment': {'contentType': 'application/pdf', 'data': 'JVBERi0x'}},
                {'attachment': {'contentType': 'text/plain', 'data': 'QQ=='}}]""";
        String replaces = ", 'relatesTo': [{'code': 'replaces', 'target': {'reference': 'DocumentReference/d1'}}]";
        forward(resource(type, "d1", "current", "'content': [{'attachment': {'url': 'Binary/7'}}]"));
        assertThat(lines(type, "/content/0/attachment/data").get(0))
                .asBase64Decoded()
                .asString()
                .contains("not included", "Binary/7");

        forward(resource(type, "d1", "current", content));
        assertThat(only(type).path("content").findValuesAsText("data")).containsExactly("JVBERi0x", "QQ==");

        forward(resource(type, "d2", "current", content + replaces), resource(type, "d1", "superseded", content));
        assertThat(lines(type, "/status")).containsExactly("superseded", "current");

        forward(resource(type, "d2", "entered-in-error", content));
        assertThat(lines(type, "/status")).containsExactly("superseded", "entered-in-error");
    }

    @Test
    void formerAddressStaysAFormerAddress() throws IOException {
        forward(patient("p1", "'address': [{'use': 'old', 'city': 'Ulm'}]"));

        assertThat(lines("Patient", "/address/0/use")).containsExactly("old");
    }

    private static String with(String resource, String elements) {
        return "{" + elements + ", " + resource.substring(1);
    }

    private List<String> lines(String type, String... pointers) {
        return new ResultScenario(receiver, "p1").lines(type, pointers);
    }

    private void forward(String... resources) throws IOException {
        receiver.deliver(source.send(resources).toArray(String[]::new));
    }

    private JsonNode only(String type) {
        assertThat(receiver.service.of("p1", type)).hasSize(1);
        return receiver.service.of("p1", type).get(0);
    }

    private List<String> results() {
        return receiver.service.of("p1", "Observation").stream()
                .map(result -> result.path("status").asText() + " "
                        + result.at("/valueQuantity/value").decimalValue())
                .toList();
    }

    private List<String> links() {
        return List.copyOf(receiver.service.resources.values()).stream()
                .flatMap(patient -> patient.path("link")
                        .valueStream()
                        .map(link -> patient.at("/identifier/0/value").asText() + " "
                                + link.path("type").asText() + " "
                                + link.at("/other/identifier/value").asText()))
                .toList();
    }
}
