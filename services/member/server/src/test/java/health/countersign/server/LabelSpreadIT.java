package health.countersign.server;

import static health.countersign.platform.http.JsonTemplates.json;
import static health.countersign.processes.Eventually.until;
import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.fhir.value.ConfidentialityCodes;
import health.countersign.fhir.value.OriginalLinks;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.client.HttpResponse;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests over HTTP that a label reaches the related entries, and that the response reports it. */
class LabelSpreadIT extends SharedConsortiumTestBase {

    private static final String A = "hospital-a";
    private static final String B = "hospital-b";

    private String card;
    private String original;

    @BeforeEach
    void storeOriginal() {
        card = open(patient);
        original = UUID.randomUUID().toString();
        commit(A, card, media(original, json("{title: 'message'}")));
    }

    @Test
    void fhirUpdateLabelsTheOriginalAndTheAttachmentInOneGroup() {
        String binary = "Binary/"
                + expect(
                                201,
                                request(A, HttpMethod.POST, "/fhir/Binary")
                                        .putHeader("content-type", "application/pdf")
                                        .sendBuffer(Buffer.buffer("a scan"))
                                        .await())
                        .getHeader("location")
                        .replaceAll(".*/Binary/|/_history.*", "");
        JsonObject scan = media(UUID.randomUUID().toString(), JsonObject.of("url", binary));
        JsonObject result = result().put("derivedFrom", List.of(reference("Media/" + scan.getString("id"))));
        expect(201, put(scan));
        expect(201, put(result));

        HttpResponse<Buffer> response = expect(200, put(labeled(result)));

        assertThat(response.bodyAsJsonObject().getString("id")).isEqualTo(result.getString("id"));
        assertThat(response.getHeader("warning"))
                .contains("the original Media/" + original, "label-not-retroactive", B);
        committed(B, response.bodyAsJsonObject().getJsonObject("meta").getString("versionId"));
        assertThat(section(B, card, "medical")).isEmpty();
        expect(404, get(B, "/fhir/" + binary));
        expect(200, get(A, "/fhir/" + binary));
    }

    @Test
    void restChangeReportsItsCompanionsAndTheEarlierReaders() {
        JsonObject result = result();
        commit(A, card, result);

        JsonObject accepted = committed(B, submit(A, changes(card), labeled(result)));

        assertThat(section(B, card, "medical")).isEmpty();
        assertThat(accepted.getJsonArray("warnings").getJsonObject(0).getJsonArray("organizations"))
                .containsExactly("clinic", B);
        assertThat(accepted.getJsonArray("warnings").getJsonObject(1).getJsonArray("resources"))
                .containsExactly("Media/" + original);
    }

    @Test
    void restChangeWithOneRepeatKeepsItsOtherEntriesShared() {
        commit(A, card, labeled(diagnosis("Bulimia")));
        JsonObject repeat = diagnosis("Bulimia");

        HttpResponse<Buffer> response = expect(202, post(A, changes(card), change(repeat, diagnosis("Asthma"))));
        JsonObject accepted = committed(B, response.bodyAsJsonObject());

        until(() -> section(B, card, "medical").encode().contains("Asthma"));
        assertThat(section(B, card, "medical").encode()).doesNotContain("Bulimia");
        assertThat(accepted.getJsonArray("warnings").getJsonObject(0).getMap())
                .containsEntry("code", "label-inherited")
                .containsEntry("entry", "Condition/" + repeat.getString("id"));
    }

    @Test
    void concurrentLabelsDoNotConflictOverTheirOriginal() {
        List<JsonObject> results = List.of(result(), result(), result());
        results.forEach(result -> commit(A, card, result));

        List<Future<HttpResponse<Buffer>>> responses =
                results.stream().map(result -> startPut(labeled(result))).toList();

        responses.forEach(response -> expect(200, response.await()));
        assertThat(read(A, "/fhir/Media/" + original + "/_history").getJsonArray("entry"))
                .hasSize(2);
    }

    @Test
    void laterLabelEmptiesThePlaceOfAVisit() {
        String place = UUID.randomUUID().toString();
        commit(A, card, json("{resourceType: 'Location', id: ?, name: 'Birch Lane'}", place));
        JsonObject visit =
                encounter(patient).put("location", List.of(JsonObject.of("location", reference("Location/" + place))));
        commit(A, card, visit);

        committed(A, submit(A, changes(card), labeled(visit)));

        until(() -> !read(B, "/v1/cards/" + card).encode().contains("Birch Lane"));
        assertThat(section(A, card, "medical").encode()).contains("Birch Lane");
    }

    private JsonObject diagnosis(String name) {
        return json(
                "{resourceType: 'Condition', id: ?, subject: ?, code: {text: ?}}",
                UUID.randomUUID().toString(),
                reference("Patient/" + patient),
                name);
    }

    private JsonObject result() {
        return observation(UUID.randomUUID().toString(), patient)
                .put(
                        "extension",
                        List.of(json(
                                "{url: ?, valueReference: ?}",
                                OriginalLinks.SOURCE_DOCUMENT,
                                reference("Media/" + original))));
    }

    private JsonObject media(String id, JsonObject content) {
        return json(
                "{resourceType: 'Media', id: ?, status: 'completed', subject: ?, content: ?}",
                id,
                reference("Patient/" + patient),
                content);
    }

    private static JsonObject labeled(JsonObject resource) {
        return resource.copy().put("meta", json("{security: [{system: ?, code: 'V'}]}", ConfidentialityCodes.SYSTEM));
    }

    private static HttpResponse<Buffer> put(JsonObject resource) {
        return startPut(resource).await();
    }

    private static Future<HttpResponse<Buffer>> startPut(JsonObject resource) {
        String path = "/fhir/" + resource.getString("resourceType") + "/" + resource.getString("id");
        return request(A, HttpMethod.PUT, path).sendJsonObject(resource);
    }
}
