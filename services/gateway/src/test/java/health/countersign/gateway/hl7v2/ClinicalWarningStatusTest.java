package health.countersign.gateway.hl7v2;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.chart.warning.ClinicalWarning;
import health.countersign.chart.warning.Level;
import health.countersign.chart.warning.WarningIssues;
import health.countersign.chart.warning.WarningKind;
import health.countersign.gateway.delivery.ClinicalWarningNote;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that the service's clinical warnings reach the status of an HL7 v2 message, but not the journal. */
class ClinicalWarningStatusTest {
    private final List<String> preferences = new CopyOnWriteArrayList<>();
    private final List<String> checks = new CopyOnWriteArrayList<>();
    private final AtomicReference<String> currentWarnings = new AtomicReference<>("""
            {"entries": [{"entry": "MedicationRequest/1", "warnings": [
              {"kind": "allergy", "level": "critical", "detail": "Penicillin, recorded by Hospital B, Apr 2, 2019."},
              {"kind": "not-checked", "level": "warning", "detail": "The record is incomplete."}]}]}""");
    private GatewayFixture fixture;

    @BeforeEach
    void start(@TempDir Path directory) throws IOException {
        fixture = new GatewayFixture(directory);
        fixture.service.interceptor.set(context -> {
            if (context.normalizedPath().equals("/fhir")) {
                preferences.add(context.request().getHeader("prefer"));
            }
            if (context.normalizedPath().equals("/v1/message-warnings")) {
                checks.add(context.request().getHeader("authorization") + " "
                        + context.body().asString());
                context.response()
                        .setStatusCode(currentWarnings.get().isEmpty() ? 503 : 200)
                        .end(currentWarnings.get());
            } else {
                context.next();
            }
        });
    }

    @AfterEach
    void stop() {
        fixture.vertx.close().await();
    }

    @Test
    void listHasOnlyAFixedNoteAndCostsNoCheck() throws IOException {
        JsonNode listed = deliverOrder(WarningKind.ALLERGY);

        assertThat(listed.path("attention"))
                .extracting(JsonNode::asText)
                .containsExactly(ClinicalWarningNote.WARNING.text());
        assertThat(listed.toString()).doesNotContain("penicillin", "allergy");
        assertThat(listed.path("needsReview").asBoolean()).isTrue();
        assertThat(checks).isEmpty();
        assertThat(preferences).isNotEmpty().allMatch(prefer -> prefer.endsWith(", clinical-warnings=unrestricted"));
    }

    @Test
    void statusHasTheWarningsThatTheServiceGivesItsReaderNow() throws IOException {
        String path =
                "/v1/messages/" + deliverOrder(WarningKind.ALLERGY).path("id").asText();
        String token = fixture.token("hospital-a", "cards:read");

        JsonNode status = StubService.json(fixture.http("GET", path, "", token).body());

        assertThat(status.path("attention"))
                .extracting(JsonNode::asText)
                .containsExactly("clinical-warning: allergy: Penicillin, recorded by Hospital B, Apr 2, 2019."
                        + " (MedicationRequest/1)");
        assertThat(status.path("warnings").toString())
                .contains("not-checked: The record is incomplete.")
                .doesNotContain("Open the message");
        assertThat(checks)
                .singleElement()
                .asString()
                .contains(token, "MedicationRequest/")
                .doesNotContain("_history");
    }

    @Test
    void statusSaysWhyItDoesNotShowAWarning() throws IOException {
        JsonNode listed = deliverOrder(WarningKind.ALLERGY);

        currentWarnings.set("{\"entries\": []}");
        assertThat(status(listed).at("/attention/0").asText()).contains("does not find it now");
        currentWarnings.set("");
        assertThat(status(listed).at("/attention/0").asText()).contains("cannot be shown", "HTTP 503");
        fixture.intercept(context -> {
            if (context.request().path().equals("/v1/message-warnings")) {
                context.request().connection().close();
            } else {
                context.next();
            }
        });
        assertThat(status(listed).at("/attention/0").asText()).contains("cannot be shown", "is unavailable");
    }

    @Test
    void noticeDoesNotPutAMessageOnTheWorkList() throws IOException {
        JsonNode listed = deliverOrder(WarningKind.NOT_CHECKED);

        assertThat(listed.has("attention") || listed.has("needsReview")).isFalse();
        assertThat(status(listed).toString()).contains("The record is incomplete.");
    }

    /** Delivers an order that gets a warning, and returns the message as a list shows it. */
    private JsonNode deliverOrder(WarningKind kind) throws IOException {
        fixture.service.outcomeIssues.put(
                "MedicationRequest", List.of(issue(kind, Level.CRITICAL, "Allergic to penicillin.")));
        String order = GatewayFixture.message("RDE^O11", "1", "ORC|NW|P1", "RXE||723^Amoxicillin^RXNORM|500||mg");
        assertThat(fixture.send(order)).contains("MSA|AA|").doesNotContain("penicillin");
        return fixture.await(order, "delivered");
    }

    private JsonNode status(JsonNode listed) {
        return StubService.json(
                fixture.http("GET", "/v1/messages/" + listed.path("id").asText(), "")
                        .body());
    }

    @Test
    void resendShowsNoClinicalWarningToATokenThatMayOnlyWrite() throws IOException {
        fixture.service.outcomeIssues.put(
                "Observation", List.of(issue(WarningKind.ALLERGY, Level.CRITICAL, "Allergic to penicillin.")));
        String partlyRefused = GatewayFixture.message(
                "ORU^R01",
                "P1",
                "OBR|1||A|Panel",
                "OBX|1|ST|K||fine||||||F",
                "PID|2||P2^^^HOSPA&2.999.1&ISO^MR||Roe^Cy||19700101|M",
                "OBR|1||B|Panel",
                "OBX|1|ST|K||REFUSE||||||F");
        fixture.send(partlyRefused);
        JsonNode status = fixture.await(partlyRefused, "refused");
        assertThat(status.toString()).contains(ClinicalWarningNote.PREFIX);

        HttpResponse<String> resent = fixture.http(
                "POST",
                "/v1/messages/%s/resend".formatted(status.path("id").asText()),
                "",
                fixture.token("hospital-a", "cards:write"));

        assertThat(resent.statusCode()).isEqualTo(202);
        assertThat(resent.body()).doesNotContain(ClinicalWarningNote.PREFIX);
    }

    private static ObjectNode issue(WarningKind kind, Level level, String text) {
        return WarningIssues.toIssue(new ClinicalWarning<>(kind, level, "reason", text, text, List.of()));
    }
}
