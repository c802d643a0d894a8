package health.countersign.lab;

import static health.countersign.lab.simulation.Polling.until;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.lab.simulation.PasMessages;
import health.countersign.processes.LongRunning;
import health.countersign.rules.resource.FhirJsonCodec;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Follows prior authorizations from {@code Claim/$submit} to the X12 bill and its denial. pyx12 checks every file. */
@LongRunning
class AuthorizedBillIT extends X12PayerTestBase {
    private static final String HOSPITAL = "hospital-a";
    private static final String IGNORED = "authorization-ignored";

    @Test
    void denialOfAnApprovedServiceIsRemarkedListedAndFlagged() {
        PasMessages pas = newPatient("MRI", "1975-04-03");
        visit(HOSPITAL, pas.patient(), "2026-03-09T08:00:00-05:00", PRACTICE);
        // The request has the same number as the later bill, so that each X12 route could find it.
        String card = approve(pas, "MRI", Instant.now());
        assertThat(fetch("number=MRI").body().toString()).doesNotContain("CLM*");
        assertThat(get(GATEWAY, "/v1/remittances?number=MRI").body().toString()).doesNotContain("ST*");
        assertThat(read("/v1/cards/" + card + "/accounts").path("accounts")).isEmpty();

        billAndDeny();

        JsonNode timeline = awaitRemark(card, 3, IGNORED).path("timeline");
        assertThat(timeline.findValuesAsText("kind")).containsExactly("request", "decision", "bill", "denial");
        assertThat(timeline.findValuesAsText("confirmed")).containsExactly("true", "true");
        assertThat(read("/v1/authorizations?list=ignored").findValuesAsText("card"))
                .containsExactly(card);
        assertThat(read("/v1/authorizations?list=exceeded").path("authorizations"))
                .isEmpty();
        JsonNode account = read("/v1/cards/" + card + "/accounts").at("/accounts/0");
        assertThat(account.path("findings")).extracting(JsonNode::asText).containsExactly(IGNORED);
        assertThat(account.path("balance").asInt()).isEqualTo(100);
        assertThat(text("/v1/receivables?format=csv"))
                .contains(",entry,findings\r\n")
                .endsWith(IGNORED + "\"\r\n");
        assertThat(read("/v1/cards/" + card).findValues("claimFindings")).containsExactly(account.path("findings"));
        assertThat(text("/v1/cards/" + card + "/reads"))
                .contains("\"billing report authorizations\"", "\"authorizations\"");
    }

    private static void billAndDeny() {
        deliver(client(GATEWAY), "/v1/claims", PYX12.add(X12Text.interchange("837", CLAIM_HEADING + """
                CLM*MRI*100***11:B:1*Y*A*Y*Y~REF*G1*AUTH-MRI~REF*EA*MRN-MRI~HI*ABK:M5450~
                LX*1~SV1*HC:72148*100*UN*1***1~DTP*472*D8*20260309~
                """)));
        awaitClaim("MRI", "REF*G1*AUTH-MRI~");
        respondWith(PYX12.add(X12Text.remittance("K1", BigDecimal.ZERO, PRACTICE_NPI, """
                CLP*MRI*1*100*0**12*ICN-1~NM1*QC*1*EXAMPLE*ANN****MI*W1~
                SVC*HC:72148*100*0~DTM*472*20260309~CAS*CO*197*100~
                """)));
        String advice = until(
                () -> get(GATEWAY, "/v1/remittances?number=MRI").body().toString(),
                file -> file.contains("CAS*CO*197"));
        assertThat(advice).containsOnlyOnce("CLP*").doesNotContain("ST*277");
    }

    @Test
    void backdatedDecisionCountsFromItsArrival() {
        String card =
                approve(newPatient("OLD", "1980-01-02"), "OLD", Instant.now().minus(Duration.ofDays(2)));

        JsonNode row = awaitRemark(card, 1, "time-unconfirmed");

        assertThat(row.path("timeline").findValuesAsText("confirmed")).containsExactly("true", "false");
        assertThat(Instant.parse(row.path("decided").asText()))
                .isAfter(row.path("requested").asText());
    }

    @Test
    void listHasPagesAndACsvFileThatAgreesWithTheReport() {
        PasMessages pas = newPatient("TWO", "1990-05-06");
        approve(pas, "FIRST", Instant.now());
        approve(pas, "SECOND", Instant.now());
        String list = "/v1/authorizations?list=all&limit=1&patient=" + pas.patient();

        JsonNode first = read(list);
        JsonNode second = read(list + "&after=" + first.path("next").asText());

        assertThat(first.findValuesAsText("identifier")).containsExactly("FIRST");
        assertThat(second.findValuesAsText("identifier")).containsExactly("SECOND");
        assertThat(second.has("next")).isFalse();
        assertThat(text(list + "&format=csv").lines())
                .hasSize(3)
                .first()
                .asString()
                .contains("urgent", "outcome", "extended", "elapsedSeconds");
        String year = "year=" + first.findValue("requested").asText().substring(0, 4);
        assertThat(text(list + "&format=csv&" + year).lines().filter(line -> line.contains("\"approved\"")))
                .isNotEmpty()
                .hasSize(read("/v1/authorizations/report?patient=" + pas.patient() + "&" + year)
                        .at("/payers/0/standard/approved")
                        .asInt());
    }

    @ParameterizedTest
    @CsvSource({"?list=late, list", "?after=AAAA, after", "?format=xls, format", "/report?year=27, year"})
    void badParameterIsNamed(String query, String parameter) {
        var response = get(BILLING, "/v1/authorizations" + query);

        assertThat(response.status()).isEqualTo(400);
        assertThat(response.json().getString("detail")).contains(parameter);
    }

    private static PasMessages newPatient(String number, String birthDate) {
        // Only a UUID is the same FHIR id at every organization.
        String id = write(HOSPITAL, "Patient", UUID.randomUUID().toString(), """
                "identifier": [{"system": "https://hospital-a.example/mrn", "value": "MRN-%s"}], "birthDate": "%s",
                "name": [{"family": "Example", "given": ["Ann"]}]
                """.formatted(number, birthDate));
        return new PasMessages(id, List.of("72148"));
    }

    /** Submits a request, has the payer approve it from its queue, and returns the card. */
    private static String approve(PasMessages pas, String number, Instant statedTime) {
        String patient = get(HOSPITAL, "/fhir/Patient/" + pas.patient()).body().toString();
        Buffer bundle = Buffer.buffer(pas.request(number, false, patient, ""));
        var response = client(HOSPITAL)
                .post("/fhir/Claim/$submit", bundle, Map.of("prefer", "wait=0"))
                .await();
        assertThat(response.status()).as("%s", response.body()).isEqualTo(200);
        String queue = "/v1/authorizations?patient=" + pas.patient();
        JsonObject row = until(
                        () -> get(INSURER, queue).json().getJsonArray("authorizations"), rows -> rows.size() == 1)
                .getJsonObject(0);
        write(
                INSURER,
                "ClaimResponse",
                "decision-" + number,
                pas.decision(row.getString("request"), statedTime, code -> "A1")
                        + PasMessages.issuing("AUTH-" + number, LocalDate.of(2026, 2, 19), LocalDate.of(2026, 3, 20)));
        until(() -> text(queue + "&list=all"), rows -> rows.contains("AUTH-" + number));
        return row.getString("card");
    }

    private static JsonNode awaitRemark(String card, int step, String code) {
        return until(
                () -> read("/v1/cards/" + card + "/authorizations").at("/authorizations/0"),
                row -> row.path("timeline")
                        .path(step)
                        .path("remarks")
                        .toString()
                        .contains(code));
    }

    private static String text(String path) {
        var response = get(BILLING, path);
        assertThat(response.status()).as("%s", response.body()).isEqualTo(200);
        return response.body().toString();
    }

    private static JsonNode read(String path) {
        return FhirJsonCodec.readExact(text(path).getBytes(StandardCharsets.UTF_8));
    }
}
