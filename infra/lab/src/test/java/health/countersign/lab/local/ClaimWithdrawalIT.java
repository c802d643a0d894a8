package health.countersign.lab.local;

import static health.countersign.platform.http.JsonTemplates.objects;
import static health.countersign.platform.http.JsonTemplates.textAt;
import static health.countersign.processes.Eventually.eventually;
import static health.countersign.processes.Eventually.until;
import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.app.consortium.ConsortiumDirectoryLayout;
import health.countersign.app.consortium.LocalKeyTokenIssuer;
import health.countersign.app.consortium.LocalTokenScopes;
import health.countersign.consortium.keys.FoundingTerms;
import health.countersign.domain.OrganizationId;
import health.countersign.lab.ConsortiumFixtures;
import health.countersign.processes.Pyx12Extension;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Tests that an X12 claim that is discarded while the insurer is unavailable is never committed. */
class ClaimWithdrawalIT {
    private static final OrganizationId BILLING = new OrganizationId("billing-office");
    private static final OrganizationId HOSPITAL = new OrganizationId("hospital-a");
    private static final OrganizationId INSURER = new OrganizationId("insurer");
    private static final String VISIT = """
            {"resourceType": "Bundle", "type": "batch", "entry": [
             {"request": {"method": "PUT", "url": "Patient/ann"}, "resource": {"resourceType": "Patient", "id": "ann",
              "identifier": [{"system": "https://hospital-a.example/mrn", "value": "MRN-1"}],
              "birthDate": "1975-04-03", "name": [{"family": "Example", "given": ["Ann"]}]}},
             {"request": {"method": "PUT", "url": "Encounter/visit"}, "resource": {"resourceType": "Encounter",
              "id": "visit", "status": "finished", "class": {"code": "AMB"}, "subject": {"reference": "Patient/ann"},
              "period": {"start": "2026-03-09T12:00:00Z", "end": "2026-03-09T13:00:00Z"},
              "serviceProvider": {"identifier": {"system": "http://hl7.org/fhir/sid/us-npi", "value": "1234567893"}}}}]}
            """;

    @RegisterExtension
    static final Pyx12Extension PYX12 = new Pyx12Extension();

    private LocalConsortium consortium;
    private LocalGatewayRunner gateways;

    @BeforeEach
    void start(@TempDir Path directory) {
        ConsortiumDirectoryLayout files = new ConsortiumDirectoryLayout(directory.resolve("data"));
        consortium = ConsortiumFixtures.startLocal(
                files, FoundingTerms.localExample().withLanes(1));
        gateways = new LocalGatewayRunner(files, false, Optional.empty());
        gateways.start(List.of(BILLING.value()));
    }

    @AfterEach
    void stop() {
        if (gateways != null) {
            gateways.close();
        }
        if (consortium != null) {
            consortium.close();
        }
    }

    @Test
    void discardedClaimIsNeverCommittedAndCanBeSentInNewFile() throws Exception {
        recordVisit();
        consortium.stopMember(INSURER);
        String message = submit(1).getJsonArray("claims").getJsonObject(0).getString("message");
        eventually(
                () -> assertThat(gateway("GET", "/v1/messages/" + message, "").body())
                        .contains("The change is waiting for other organizations"));
        // The group control number is only in the reason text, like the reference that finds an unanswered write.
        String change = trace("77").get(0).getString("change");

        HttpResponse<String> discarded = gateway("DELETE", "/v1/messages/" + message, "");
        consortium.startMember(INSURER);

        assertThat(discarded.statusCode()).as(discarded.body()).isEqualTo(204);
        assertThat(textAt(submit(1), "/answers/277")).contains("STC*A3:21*");
        eventually(() -> assertThat(
                        service(INSURER, "GET", "/v1/proposals/" + change, "").body())
                .contains("\"state\":\"rejected\"", "\"withdrawn\":true"));
        assertThat(search(INSURER, "Claim?identifier=C-1")).isEmpty();

        eventually(() -> assertThat(textAt(submit(2), "/answers/277")).contains("STC*A2:20*"));
        until(() -> search(INSURER, "Claim?identifier=C-1").size() == 1);
        assertThat(trace("C-1")).map(report -> report.getString("state")).containsExactly("committed", "rejected");
    }

    /** Records the billed visit, and waits until the billing office has it. */
    private void recordVisit() throws Exception {
        String response = until(
                () -> service(HOSPITAL, "POST", "/fhir", VISIT).body(),
                text -> !text.matches("(?s).*\"status\":\"(202|50).*"));
        assertThat(response).contains("Patient/ann/_history/", "Encounter/visit/_history/");
        String change = response.replaceAll("(?s).*Encounter/visit/_history/([0-9a-f]{64}).*", "$1");
        eventually(() -> assertThat(
                        service(BILLING, "GET", "/v1/proposals/" + change, "").body())
                .contains("\"state\":\"committed\""));
    }

    /** Sends the same claim in a file with the given interchange control number, and returns the gateway's report. */
    private JsonObject submit(int interchange) throws Exception {
        JsonObject report = new JsonObject(
                gateway("POST", "/v1/claims", """
                ISA*00**00**ZZ*LAKESIDE*ZZ*COUNTERSIGN*260310*1745*^*00501*%1$09d*0*P*:~
                GS*HC*LAKESIDE*COUNTERSIGN*20260310*1745*77*X*005010X222A1~
                ST*837*0001*005010X222A1~BHT*0019*00*B77*20260310*1745*CH~
                HL*1**20*1~NM1*85*2*LAKESIDE FAMILY PRACTICE*****XX*1234567893~
                HL*2*1*22*0~SBR*P*18~NM1*IL*1*EXAMPLE*ANN****MI*W1~DMG*D8*19750403*F~NM1*PR*2*PRAIRIE*****PI*60054~
                CLM*C-1*100***11:B:1*Y*A*Y*Y~REF*EA*MRN-1~HI*ABK:J069~
                LX*1~SV1*HC:99213*100*UN*1***1~DTP*472*D8*20260309~
                SE*16*0001~GE*1*77~IEA*1*%1$09d~
                """.formatted(interchange)).body());
        report.getJsonObject("answers").forEach(answer -> PYX12.add((String) answer.getValue()));
        return report;
    }

    private List<JsonObject> trace(String text) throws Exception {
        return objects(
                new JsonObject(service(BILLING, "GET", "/v1/trace/" + text, "").body()).getJsonArray("changes"));
    }

    private List<JsonObject> search(OrganizationId organization, String query) throws Exception {
        JsonObject bundle = new JsonObject(
                service(organization, "GET", "/fhir/" + query, "").body());
        assertThat(bundle.getString("resourceType")).as(bundle.encode()).isEqualTo("Bundle");
        return objects(bundle.getJsonArray("entry", new JsonArray())).stream()
                .filter(entry -> textAt(entry, "/search/mode").equals("match"))
                .toList();
    }

    private HttpResponse<String> gateway(String method, String path, String body) throws Exception {
        return send(gateways.api(BILLING).resolve(path), BILLING, method, body);
    }

    private HttpResponse<String> service(OrganizationId organization, String method, String path, String body)
            throws Exception {
        return send(consortium.addresses().services().get(organization).resolve(path), organization, method, body);
    }

    private HttpResponse<String> send(URI address, OrganizationId organization, String method, String body)
            throws Exception {
        String token = LocalKeyTokenIssuer.of(consortium.files())
                .tokenAt(organization, organization, "test", LocalTokenScopes.ALL);
        return ConsortiumFixtures.send(ConsortiumFixtures.request(address, token)
                .header("content-type", body.startsWith("ISA") ? "application/edi-x12" : "application/fhir+json")
                .method(method, HttpRequest.BodyPublishers.ofString(body)));
    }
}
