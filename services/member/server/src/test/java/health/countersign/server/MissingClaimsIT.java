package health.countersign.server;

import static health.countersign.platform.http.JsonTemplates.json;
import static health.countersign.platform.http.JsonTemplates.objects;
import static health.countersign.processes.Eventually.await;
import static health.countersign.processes.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.domain.OrganizationId;
import health.countersign.member.restriction.RestrictionFixtures;
import health.countersign.platform.auth.LocalTokenIssuer;
import health.countersign.platform.operations.WallClock;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.client.HttpRequest;
import io.vertx.ext.web.client.HttpResponse;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Checks that a token with {@code patient/} scopes gains nothing by lacking a claim. */
class MissingClaimsIT extends MemberApiTestBase {
    private static final String A = "hospital-a";
    private static final String B = "hospital-b";

    private String card;

    @BeforeEach
    void openCard() {
        card = open(patient);
    }

    @Test
    void tokenWithoutFhirUserNeitherReadsDespiteAnOptOutNorEndsIt() throws IOException {
        committed(B, commit(A, card, observation("by-a", patient)));
        String app = token(B, Map.of("patient", patient));
        String own = consortium.patientToken(B, patient);
        assertThat(countObservations(B, app)).isOne();

        JsonObject optOut = new JsonObject(Buffer.buffer(
                        RestrictionFixtures.optOut("active").body().array()))
                .put("patient", reference("Patient/" + patient));
        optOut.remove("id");
        JsonObject stored = expect(
                        201,
                        await(request(B, app, HttpMethod.POST, "/fhir/Consent").sendJson(optOut)))
                .bodyAsJsonObject();
        assertThat(stored.encode()).doesNotContain("recorded-by-guardian");

        eventually(() -> assertThat(countObservations(B, app)).isZero());
        assertThat(expect(200, getWith(B, app, "/v1/cards/" + card)).bodyAsString())
                .doesNotContain("by-a");
        assertThat(countObservations(B, own)).isOne();

        String path = "/fhir/Consent/" + stored.getString("id");
        stored.put("status", "inactive");
        assertThat(expect(403, await(request(B, app, HttpMethod.PUT, path).sendJson(stored)))
                        .bodyAsString())
                .contains("fhirUser");
        expect(200, await(request(B, own, HttpMethod.PUT, path).sendJson(stored)));
    }

    @Test
    void tokenWithoutFhirUserReadsNoRestrictedEntryAndIsNotAuditedAsThePatient() throws IOException {
        commit(A, card, observation("secret", patient).put("meta", json("{security: [{code: 'R'}]}")));
        String app = token(A, Map.of("patient", patient));
        String clinician = token(A, Map.of("patient", patient, "fhirUser", "Practitioner/7"));
        String own = consortium.patientToken(A, patient);

        assertThat(countObservations(A, app)).isZero();
        assertThat(countObservations(A, clinician)).isOne();
        assertThat(countObservations(A, own)).isOne();
        assertThat(objects(reads(A, card)))
                .extracting(read -> read.getString("actor"))
                .endsWith("staff", "staff", "patient");

        String logElsewhere = "/v1/cards/" + card + "/reads/" + B;
        expect(403, getWith(A, app, logElsewhere));
        expect(403, getWith(A, clinician, logElsewhere));
        expect(200, getWith(A, own, "/v1/cards/" + card + "/reads/" + A));
    }

    @Test
    void tokenWithoutPatientReachesNoCardAndNoChange() throws IOException {
        String change = commit(A, card, observation("o1", patient));
        String status = "/fhir/_async/" + change;
        String token = token(A, Map.of());
        String mixed = issuer().issue(
                        "countersign", new OrganizationId(A), "app", Set.of("patient/*.read", "user/Practitioner.rs"));

        expect(200, getWith(A, consortium.patientToken(A, patient), status));
        expect(404, getWith(A, token, status));
        assertThat(List.of(token, mixed)).allSatisfy(each -> {
            assertThat(getWith(A, each, "/v1/cards").bodyAsString()).doesNotContain(card);
            assertThat(getWith(A, each, "/v1/cards/" + card).statusCode()).isIn(403, 404);
        });
    }

    private String token(String organization, Map<String, String> claims) throws IOException {
        return issuer().withUserClaims(claims)
                .issue("countersign", new OrganizationId(organization), "user", LocalTokenIssuer.PATIENT_SCOPES);
    }

    private static LocalTokenIssuer issuer() throws IOException {
        return LocalTokenIssuer.loadOrCreate(
                directory.resolve("issuer.key"), "https://localhost/issuer", WallClock.system());
    }

    private static int countObservations(String organization, String token) {
        return expect(200, getWith(organization, token, "/fhir/Observation"))
                .bodyAsJsonObject()
                .getInteger("total");
    }

    private static HttpResponse<Buffer> getWith(String organization, String token, String path) {
        return await(request(organization, token, HttpMethod.GET, path).send());
    }

    private static HttpRequest<Buffer> request(String organization, String token, HttpMethod method, String path) {
        return consortium
                .anonymous(organization, method, path)
                .bearerTokenAuthentication(token)
                .putHeader("prefer", "wait=20, return=representation");
    }
}
