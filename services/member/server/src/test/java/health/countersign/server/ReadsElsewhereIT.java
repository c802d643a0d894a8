package health.countersign.server;

import static health.countersign.platform.http.JsonTemplates.objects;
import static health.countersign.processes.Eventually.await;
import static health.countersign.processes.Eventually.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.client.HttpResponse;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Tests that a patient of hospital-b can ask all organizations for the audit log entries that show who read her record.
 */
class ReadsElsewhereIT extends MemberApiTestBase {
    private String card;
    private String token;

    /**
     * Restarts the service of the patient's hospital. In these tests, a service learns only the addresses of services
     * that are already running. After the restart, this service can call all the other services.
     */
    @BeforeAll
    void startHerHospitalLast() throws Exception {
        restart("hospital-b");
    }

    @BeforeEach
    void register() throws Exception {

        card = open(patient);
        token = consortium.patientToken("hospital-b", patient);
        JsonObject opened = history("hospital-a", card).getJsonArray("changes").getJsonObject(0);
        committed("hospital-b", opened);
    }

    private HttpResponse<Buffer> getAuditLog(String cardId, String organization) throws Exception {
        return await(consortium
                .anonymous("hospital-b", HttpMethod.GET, "/v1/cards/%s/reads/%s".formatted(cardId, organization))
                .bearerTokenAuthentication(token)
                .send());
    }

    private static List<String> reads(HttpResponse<Buffer> response) {
        return objects(expect(200, response).bodyAsJsonObject(), "/reads").stream()
                .map(read -> "%s %s %s"
                        .formatted(
                                read.getString("organization"), read.getJsonArray("roles"), read.getString("purpose")))
                .toList();
    }

    @Test
    void remoteLogShowsOrganizationAndPurposeButNoNames() throws Exception {
        String path = "/v1/cards/" + card;
        await(request("clinic", HttpMethod.GET, path)
                .putHeader("x-purpose-of-use", "ETREAT: Dr Miller found her")
                .send());

        HttpResponse<Buffer> response = getAuditLog(card, "clinic");

        assertThat(reads(response)).containsExactly("clinic [\"medical\"] ETREAT");
        assertThat(response.bodyAsString()).doesNotContain("test", "Miller");
        assertThat(reads(getAuditLog(card, "clinic")))
                .as("her own look at the log is not a read")
                .containsExactly("clinic [\"medical\"] ETREAT");
        assertThat(objects(expect(200, getAuditLog(card, "clinic?writes=true")).bodyAsJsonObject(), "/reads"))
                .filteredOn(read -> read.getString("organization").equals("hospital-b"))
                .extracting(read -> read.getString("action"))
                .containsExactly("log-request", "log-request");
        assertThat(reads(getAuditLog(card, "insurer"))).isEmpty();
        assertThat(reads(getAuditLog(card, "hospital-b"))).contains("hospital-b [\"medical\"] null");
    }

    @Test
    void unavailableOrganizationIsReportedAsErrorNotEmptyLog() throws Exception {
        consortium.stop("clinic");
        try {
            HttpResponse<Buffer> response = expect(502, getAuditLog(card, "clinic"));
            assertThat(response.bodyAsJsonObject().getString("code")).isEqualTo("no-answer");
            assertThat(response.bodyAsString()).doesNotContain("127.0.0.1");
        } finally {
            consortium.start("clinic");
            startHerHospitalLast();
        }
    }

    @Test
    void formerPartyGetsTheLogsButAnExcludedOneDoesNot() throws Exception {
        JsonObject handover = JsonObject.of(
                "parties", List.of("billing-office", "clinic", "hospital-a", "insurer"), "history", false);
        committed(
                "hospital-a",
                post("hospital-a", "/v1/cards/" + card + "/parties", handover).bodyAsJsonObject());
        expect(200, getAuditLog(card, "hospital-a"));

        commit("hospital-a", card, exclusion(patient, "hospital-b"));

        until(() -> getAuditLog(card, "hospital-a").statusCode() == 403);
        assertThat(getAuditLog(card, "hospital-a").bodyAsJsonObject().getString("code"))
                .isEqualTo("sharing-restricted");
        expect(403, await(consortium.get("hospital-a", "hospital-b", "/v1/cards/" + card + "/reads/hospital-a")));
        expect(200, getAuditLog(card, "hospital-b"));
    }

    @Test
    void onlyPatientCanQueryRemoteLogsOfOwnCard() throws Exception {
        String stranger = open(UUID.randomUUID().toString());
        String path = "/v1/cards/%s/reads/".formatted(card);

        expect(404, getAuditLog(stranger, "clinic"));
        expect(404, getAuditLog(card, "nobody"));
        expect(404, getAuditLog(card, "No-Id"));
        assertThat(status("hospital-b", path + "clinic")).isEqualTo(403);
        assertThat(status("stranger", path + "hospital-b")).isEqualTo(404);
        assertThat(status("insurer", path + "clinic"))
                .as("nobody asks one organization by way of another")
                .isEqualTo(404);
        assertThat(status("insurer", path + "hospital-b")).isEqualTo(200);
    }

    private static int status(String caller, String path) throws Exception {
        return await(consortium.get("hospital-b", caller, path)).statusCode();
    }
}
