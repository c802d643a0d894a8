package health.countersign.server;

import static health.countersign.platform.http.JsonTemplates.json;
import static health.countersign.platform.http.JsonTemplates.objects;
import static health.countersign.processes.Eventually.await;
import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.domain.CardId;
import health.countersign.domain.OrganizationId;
import health.countersign.platform.auth.Guardianship;
import health.countersign.platform.auth.LocalTokenIssuer;
import health.countersign.platform.operations.WallClock;
import health.countersign.store.entry.FhirIdAndSearchIndex;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.client.HttpResponse;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks which routes a receptionist and a guardian can use, and what those routes return. */
class LimitedReadersIT extends MemberApiTestBase {
    private static final String OWN = "hospital-a";

    @Test
    void receptionistReadsOnlyDemographicsAndAppointments() {
        String card = open(patient);
        String hidden = commit(OWN, card, observation("secret", patient));
        String token = consortium.tokenWithScopes(OWN, "user/Patient.rs", "user/Appointment.cruds");
        JsonObject appointment = json("""
                {resourceType: 'Appointment', status: 'proposed', description: 'Checkup',
                 participant: [{actor: ?, status: 'accepted'}]}
                """, reference("Patient/" + patient));
        expect(
                201,
                await(consortium
                        .anonymous(OWN, HttpMethod.POST, "/fhir/Appointment")
                        .bearerTokenAuthentication(token)
                        .putHeader("prefer", "wait=20")
                        .sendJson(appointment)));

        String path = "/v1/cards/" + card;
        assertThat(body(token, "/v1/cards")).contains(card);
        assertThat(body(token, "/v1/cards?patient=" + patient)).contains(card);
        assertThat(List.of(body(token, path), body(token, path + "/history")))
                .allSatisfy(body -> assertThat(body)
                        .contains("scope-limited", "Checkup", "Canary-Family")
                        .doesNotContain("Observation"));
        assertThat(new JsonObject(body(token, path + "/proof")).getJsonArray("changes"))
                .extracting(
                        change -> ((JsonObject) change).getJsonArray("leaves").size())
                .containsExactly(7, 0, 7);
        expect(200, getWith(token, path + "/proposals"));
        String opening = new JsonObject(body(token, path + "/proof"))
                .getJsonArray("changes")
                .getJsonObject(0)
                .getString("change");
        assertThat(body(token, "/v1/proposals/" + opening)).contains(card);
        expect(404, getWith(token, "/v1/proposals/" + hidden));
        expect(403, getWith(consortium.patientToken(OWN, patient), "/v1/proposals/" + opening));
        expect(403, getWith(token, path + "/reads"));
        expect(403, getWith(token, "/v1/trace/secret"));
        expect(403, getWith(consortium.tokenWithScopes(OWN, "user/Appointment.rs"), "/v1/cards?patient=" + patient));
    }

    @Test
    void fhirUserDecidesBetweenThePatientAndAGuardian() throws IOException {
        String card = open(patient);
        LocalTokenIssuer issuer = LocalTokenIssuer.loadOrCreate(
                directory.resolve("issuer.key"), "https://localhost/issuer", WallClock.system());
        String globalId = FhirIdAndSearchIndex.globalId(new CardId(card), "Patient", patient);

        for (String user : List.of("RelatedPerson/mother", "Patient/father", "Patient/" + globalId)) {
            String token = issuer.withUserClaims(Map.of("fhirUser", user))
                    .issueToPatient("countersign", new OrganizationId(OWN), patient);
            expect(200, getWith(token, "/v1/cards/" + card));
        }

        assertThat(objects(reads(OWN, card)))
                .extracting(read -> read.getString("actor"))
                .endsWith("guardian", "guardian", "patient");
    }

    @Test
    void guardianReadsOnlyCardsOfCurrentGuardianships() throws IOException {
        List<String> cards =
                Stream.of("ann", "bob", "adult").map(MemberApiTestBase::open).toList();
        Instant now = WallClock.system().instant();
        String token = LocalTokenIssuer.loadOrCreate(
                        directory.resolve("issuer.key"), "https://localhost/issuer", WallClock.system())
                .issueToGuardian(
                        "countersign",
                        new OrganizationId(OWN),
                        "mother",
                        List.of(
                                new Guardianship("ann", now.plusSeconds(600)),
                                new Guardianship("bob", now.plusSeconds(600)),
                                new Guardianship("adult", now)),
                        LocalTokenIssuer.PATIENT_SCOPES);

        assertThat(new JsonObject(body(token, "/v1/cards")).getJsonArray("cards"))
                .containsExactlyInAnyOrder(cards.get(0), cards.get(1));
        assertThat(new JsonObject(body(token, "/fhir/Patient")).getInteger("total"))
                .isEqualTo(2);
        expect(200, getWith(token, "/v1/cards/" + cards.get(1)));
        expect(404, getWith(token, "/v1/cards/" + cards.get(2)));
        expect(404, getWith(token, "/fhir/Patient/adult"));
        expect(403, getWith(token, "/v1/cards?patient=adult"));
    }

    private static String body(String token, String path) {
        return expect(200, getWith(token, path)).bodyAsString();
    }

    private static HttpResponse<Buffer> getWith(String token, String path) {
        return await(consortium
                .anonymous(OWN, HttpMethod.GET, path)
                .bearerTokenAuthentication(token)
                .send());
    }
}
