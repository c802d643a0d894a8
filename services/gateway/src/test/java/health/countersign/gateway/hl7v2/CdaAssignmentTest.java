package health.countersign.gateway.hl7v2;

import static health.countersign.gateway.cda.ExampleDocuments.document;
import static health.countersign.gateway.cda.ExampleDocuments.problem;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.net.http.HttpResponse;
import java.util.Base64;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Assigns documents without a usable patient identifier to a stored patient. */
@Tag("campaign")
class CdaAssignmentTest extends CdaDeliveryTestBase {
    private static final String ID = "root=\"2.999.1\" extension=\"P1\"";
    private static final String DOCUMENT = document("", problem("", "195967001", "Asthma"));
    private static final String UNIDENTIFIED = DOCUMENT.replace(ID, "nullFlavor='UNK'");

    private HttpResponse<String> assign(JsonNode message, String query) {
        return fixture.http("POST", "/v1/messages/" + message.path("id").asText() + "/assign?patient=" + query, "");
    }

    private String register() {
        deliver(document("", ""));
        return stored("Patient", "/id").get(0);
    }

    @ParameterizedTest
    @ValueSource(strings = {"nullFlavor='UNK'", "root='2.999.1' extension='000000000'"})
    void heldDocumentIsStoredUnchangedForTheAssignedPatient(String id) {
        String patient = register();
        String xml = DOCUMENT.replace(ID, id);
        JsonNode held = send(xml);
        assertThat(held.path("assignable").asBoolean()).as("%s", held).isTrue();
        assertThat(stored("Condition", "/id")).isEmpty();

        assertThat(assign(held, patient).statusCode()).isEqualTo(202);

        JsonNode report = awaitOutcome(held.path("id").asText());
        assertThat(report.path("state").asText()).isEqualTo("delivered");
        assertThat(report.at("/history/1/action").asText()).isEqualTo("assigned");
        assertThat(report.at("/history/1/patient").asText()).isEqualTo(patient);
        assertThat(stored("Condition", "/subject/reference")).containsExactly("Patient/" + patient);
        assertThat(stored("DocumentReference", "/content/0/attachment/data"))
                .contains(Base64.getEncoder().encodeToString(xml.getBytes(UTF_8)));
        assertThat(assign(held, patient).body()).contains("not-assignable");
        deliver(xml);
        assertThat(stored("Condition", "/id")).hasSize(1);
    }

    @Test
    void contradictingDemographicsNeedAConfirmation() {
        String patient = register();
        JsonNode held = send(UNIDENTIFIED.replace("19800203", "19510708"));
        HttpResponse<String> refusal = assign(held, patient);
        assertThat(refusal.statusCode()).isEqualTo(409);
        assertThat(refusal.body()).contains("patient-differs", "The birth dates differ.");

        assertThat(assign(held, patient + "&confirm=true").statusCode()).isEqualTo(202);

        assertThat(awaitOutcome(held.path("id").asText())
                        .at("/history/1/action")
                        .asText())
                .isEqualTo("assigned-despite-mismatch");
        assertThat(stored("Condition", "/id")).hasSize(1);
        assertThat(stored("Patient", "/birthDate")).containsExactly("1980-02-03");
    }

    @Test
    void rejectsUnknownPatientAndMissingScope() {
        JsonNode held = send(UNIDENTIFIED);
        assertThat(assign(held, "nobody").statusCode()).isEqualTo(422);
        assertThat(assign(held, "a,b").statusCode()).isEqualTo(400);
        String path = "/v1/messages/" + held.path("id").asText() + "/assign?patient=" + register();
        assertThat(fixture.http("POST", path, "", fixture.token("hospital-a", "cards:read"))
                        .statusCode())
                .isEqualTo(403);
    }
}
