package health.countersign.server;

import static health.countersign.platform.http.JsonTemplates.json;
import static health.countersign.platform.http.JsonTemplates.texts;
import static health.countersign.processes.Eventually.await;
import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.processes.LongRunning;
import health.countersign.processes.SampleDataLocator;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.client.HttpResponse;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Sends the public PAS examples, and has HAPI validate every response against the PAS profiles. */
@LongRunning
class PasSamplesIT extends PasTestBase {
    private static final String REFERRAL = "pas-2.2.1/Bundle-ReferralAuthorizationBundleExample";

    private PasProfileValidator validator;

    @BeforeEach
    void loadProfiles() throws IOException {
        if (validator == null) {
            validator = new PasProfileValidator();
        }
    }

    @ParameterizedTest
    @CsvSource({
        REFERRAL + "," + REFERRAL,
        "pas-2.2.1/Bundle-HomecareAuthorizationBundleExample,pas-2.2.1/Bundle-PASClaimInquiryBundleExample",
        "pas-2.0.1/Bundle-HomecareAuthorizationBundleExample,pas-2.0.1/Bundle-PASClaimInquiryBundleExample",
        "pas-2.0.1/Bundle-ReferralAuthorizationBundleExample," + REFERRAL,
        "inferno/conformant_pas_bundle_v110,inferno/conformant_pas_inquire_bundle_v110"
    })
    void requestCommitsAndIsFoundByInquiry(String request, String inquiry) throws IOException {
        HttpResponse<Buffer> response = sendOnFreshCard(request);
        awaitResource(PAYER, stored(response));

        assertThat(get(PAYER, "/fhir/" + stored(response) + "/$pas-request").body())
                .isEqualTo(sample(request));
        assertValid(response.bodyAsJsonObject());
        assertThat(texts(sample(request).toJsonObject().getJsonArray("entry"), "fullUrl"))
                .containsAll(texts(response.bodyAsJsonObject().getJsonArray("entry"), "fullUrl")
                        .subList(1, 4));
        assertValidInquiry(sample(inquiry).toJsonObject());
    }

    @Test
    void updateCancelsOneItemAndAddsAnother() throws IOException {
        stored(sendOnFreshCard("pas-2.2.1/Bundle-HomecareAuthorizationBundleExample"));
        Buffer update = sample("pas-2.2.1/Bundle-HomecareAuthorizationUpdateBundleExample");
        HttpResponse<Buffer> response = await(sendAsync(update, 0));
        awaitResource(PAYER, stored(response));

        assertThat(get(PAYER, "/fhir/" + stored(response) + "/$pas-request").body())
                .isEqualTo(update);
        assertThat(actions(response.bodyAsJsonObject())).containsExactly("1 A4", "2 C", "3 A4");
        assertValid(response.bodyAsJsonObject());
    }

    @ParameterizedTest
    @CsvSource({
        "Bundle-ReferralAuthorizationResponseBundleExample,1 A1",
        "Bundle-ReferralPendingAuthorizationResponseBundleExample,1 A4",
        "Bundle-RejectionResponseBundleExample,1 A3",
        "Bundle-ErrorResponseBundleExample,''",
        "Bundle-PASClaimInquiryResponseBundleExample,1 A1",
        "ClaimResponse-PractitionerRequestorAdditionalContentResponseExample,1 A1",
        "../inferno/valid_pa_response_bundle,1 A1"
    })
    void sampleDecisionIsAccepted(String name, String action) throws IOException {
        JsonObject sample = sample("pas-2.2.1/" + name).toJsonObject();
        JsonObject response = read(
                HOSPITAL,
                decide(stored(sendOnFreshCard(REFERRAL)), sample.containsKey("entry") ? resource(sample, 0) : sample));

        assertValid(response);
        assertThat(String.join(",", actions(response))).isEqualTo(action);
        assertValidInquiry(sample(REFERRAL).toJsonObject());
    }

    @Test
    void minimalDecisionsAreCompleted() throws IOException {
        register(patient, member("Ada", "1971-04-09"));
        String claim = stored(send(mri("1")));
        JsonObject question = sample("pas-2.2.1/CommunicationRequest-CommunicationRequestExample")
                .toJsonObject();
        JsonObject task = sample("pas-2.2.1/Task-AdditionalInformationTaskExample")
                .toJsonObject()
                .put("for", reference("Patient/" + patient));
        JsonObject pended = decision("A4")
                .put("outcome", "queued")
                .put("contained", JsonArray.of(question, task))
                .put("communicationRequest", JsonArray.of(reference("#" + question.getString("id"))))
                .put("processNote", JsonArray.of(json("{text: 'Send the notes'}")))
                .put("identifier", JsonArray.of(json("{value: '1'}")));

        JsonObject response = read(HOSPITAL, decide(claim, pended));
        assertValid(response);
        assertThat(resource(response, 4).getString("resourceType")).isEqualTo("Task");
        assertValid(read(HOSPITAL, decide(claim, decision("A1"))));
        response.remove("timestamp");
        assertThat(validator.errors(response.encode(), PasProfileValidator.RESPONSE))
                .isNotEmpty();
    }

    @Test
    void errorsAreValidOperationOutcomes() throws IOException {
        JsonObject invalid = mri("1");
        resource(invalid, 0).put("item", "none");

        assertThat(List.of(
                        expect(400, await(sendAsync(sample("inferno/nonconformant_pas_bundle_v110"), 0))),
                        expect(422, send(invalid)),
                        expect(422, send(mri("1")))))
                .allSatisfy(error ->
                        assertThat(validator.errors(error.bodyAsString())).isEmpty());
    }

    private void assertValid(JsonObject response) {
        assertThat(validator.errors(response.encode(), PasProfileValidator.RESPONSE))
                .isEmpty();
        assertThat(resource(response, 0).getString("outcome")).isIn("complete", "error", "partial");
    }

    private void assertValidInquiry(JsonObject inquiry) {
        assertThat(inquire(HOSPITAL, inquiry))
                .singleElement()
                .satisfies(result -> assertThat(validator.errors(result.encode(), PasProfileValidator.INQUIRY_RESPONSE))
                        .isEmpty());
        assertThat(validator.errors(
                        post(HOSPITAL, "/fhir/Claim/$inquire", inquiry).bodyAsString()))
                .isEmpty();
    }

    private HttpResponse<Buffer> sendOnFreshCard(String name) throws IOException {
        register(
                patient,
                sample(name).toJsonObject().getJsonArray("entry").stream()
                        .map(entry -> ((JsonObject) entry).getJsonObject("resource"))
                        .filter(resource -> resource.getString("resourceType").equals("Patient"))
                        .findFirst()
                        .orElseThrow());
        return await(sendAsync(sample(name), 0));
    }

    /** All samples are about one patient, so each test gives that patient its own member id. */
    private Buffer sample(String name) throws IOException {
        return Buffer.buffer(
                Files.readString(SampleDataLocator.folder("prior-authorization").resolve(name + ".json"))
                        .replace("12345678901", "M" + patient));
    }
}
