package health.countersign.server;

import static health.countersign.platform.http.JsonTemplates.arrayAt;
import static health.countersign.platform.http.JsonTemplates.json;
import static health.countersign.platform.http.JsonTemplates.objectAt;
import static health.countersign.platform.http.JsonTemplates.texts;
import static health.countersign.processes.Eventually.await;
import static health.countersign.processes.Eventually.until;
import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.domain.Bytes;
import health.countersign.domain.Digest;
import health.countersign.page.NodeJsModuleRunner;
import health.countersign.store.content.AttachmentReference;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.client.HttpResponse;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.function.Consumer;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests attachments that are too large for Kafka. The other services download such attachments from the author's
 * service. That service starts first, so that the others know its address.
 */
class AttachmentsIT extends MemberApiTestBase {
    private static final String OWN = "hospital-a";
    private static final String OTHER = "hospital-b";
    private static final String FIRST_RESOURCE = "/sections/medical/entries/0/resource";
    private static final String JSON = "application/fhir+json";

    /**
     * The id of the large test document. It must be a UUID, because only then does the document have the same id at
     * every organization.
     */
    private static final String LARGE = UUID.randomUUID().toString();

    private static final String SCANNED = UUID.randomUUID().toString();
    private static final String STRANGER = UUID.randomUUID().toString();

    @BeforeAll
    void stopClinic() {
        consortium.stop("clinic");
    }

    @Test
    void largeInlineAttachmentRoundTripsAndResendIsUnchanged() throws Exception {
        String card = open(LARGE);
        JsonObject attachment = inline(10 << 20);
        JsonObject document = document(LARGE, attachment).put("id", "large-1");

        HttpResponse<Buffer> written = expect(201, put(document));
        assertThat(attachmentOf(written.bodyAsJsonObject()).encode().equals(attachment.encode()))
                .isTrue();
        JsonObject found =
                until(() -> read(OTHER, "/fhir/DocumentReference?patient=" + LARGE), all -> all.containsKey("entry"));
        assertThat(attachmentOf(found.getJsonArray("entry").getJsonObject(0).getJsonObject("resource"))
                        .equals(attachment))
                .isTrue();
        assertThat(read(OWN, "/v1/cards/" + card + "/history?attachments=signed")
                        .encode())
                .hasSizeLessThan(20_000)
                .contains(AttachmentReference.URL);
        assertThat(get(OWN, "/fhir/DocumentReference/large-1?_summary=true").bodyAsString())
                .contains("application/pdf")
                .doesNotContain("data");
        assertThat(put(document).getHeader("etag")).isEqualTo(written.getHeader("etag"));
        assertThat(put(document(LARGE, inline(300_000)).put("id", "large-1")).getHeader("etag"))
                .isNotEqualTo(written.getHeader("etag"));
    }

    @Test
    void restReturnsLargeInlineAttachmentsAsData() throws Exception {
        String card = "/v1/cards/" + open("inline");
        JsonObject attachment = inline(450_001);
        expect(201, put(document("inline", attachment).put("id", "inline-1")));

        JsonObject current = until(
                () -> read(OWN, card),
                body -> !arrayAt(body, "/sections/medical/entries").isEmpty());

        assertThat(current.getJsonArray("flags")).isEmpty();
        for (JsonObject resource : List.of(
                objectAt(current, FIRST_RESOURCE),
                objectAt(read(OWN, card + "/history"), "/changes/1/entries/0/resource"))) {
            JsonObject returned = attachmentOf(resource);
            assertThat(String.valueOf(returned.remove("_data"))).contains(AttachmentReference.URL);
            assertThat(returned.equals(attachment)).isTrue();
        }
        assertThat(attachmentOf(objectAt(read(OWN, card + "?attachments=signed"), FIRST_RESOURCE))
                        .fieldNames())
                .contains("_data")
                .doesNotContain("data");
        expect(400, get(OWN, card + "?attachments=none"));
    }

    @Test
    void restResourceWithALargeAttachmentCanBeSentBackAsACorrection() throws Exception {
        String card = open("returned");
        JsonObject attachment = inline(8 << 20);
        expect(201, put(document("returned", attachment).put("id", "returned-1")));
        until(() -> !arrayAt(read(OWN, "/v1/cards/" + card + "?attachments=signed"), "/sections/medical/entries")
                .isEmpty());

        JsonObject retitled = correctDocument(card, returned -> returned.put("title", "Scan"));
        assertThat(retitled.getString("title")).isEqualTo("Scan");
        assertThat(retitled.getString("data").equals(attachment.getString("data")))
                .isTrue();

        JsonObject replaced = correctDocument(card, returned -> returned.put("data", "bmV3"));
        assertThat(replaced.fieldNames()).doesNotContain("_data");
        assertThat(replaced.getString("data")).isEqualTo("bmV3");
    }

    /**
     * Reads the card's document through the REST API, edits its attachment and submits the result. Returns the
     * attachment as it was committed.
     */
    private static JsonObject correctDocument(String card, Consumer<JsonObject> editAttachment) {
        JsonObject entry = objectAt(read(OWN, "/v1/cards/" + card), "/sections/medical/entries/0");
        editAttachment.accept(attachmentOf(entry.getJsonObject("resource")));
        String change = correct(OWN, card, entry.getJsonObject("resource"), entry.getString("version"))
                .getString("change");
        until(() -> proposal(OWN, change).getString("state"), "committed"::equals);
        return attachmentOf(objectAt(read(OWN, "/v1/cards/" + card), FIRST_RESOURCE));
    }

    @Test
    void restDataIsVerifiedAgainstTheSignedFileReference(@TempDir Path modules) throws Exception {
        String card = open("verified");
        expect(201, put(document("verified", inline(330_000)).put("id", "verified-1")));
        until(() -> !arrayAt(read(OWN, "/v1/cards/" + card), "/sections/medical/entries")
                .isEmpty());

        NodeJsModuleRunner.withVerifier(modules, "attachments.mjs")
                .run(
                        "attachments.mjs",
                        List.of("http://127.0.0.1:" + consortium.port(OWN), consortium.token(OWN), card));
    }

    @Test
    void restFlagsACardWhoseAttachmentDataIsMissing() throws Exception {
        String card = "/v1/cards/" + open("lost");
        expect(201, put(document("lost", inline(320_000)).put("id", "lost-1")));
        List<AttachmentReference.AttachmentField> references = until(
                () -> AttachmentReference.findAll(
                        get(OWN, card + "?attachments=signed").body().getBytes()),
                found -> !found.isEmpty());
        for (String holder : List.of(OTHER, OWN)) {
            Files.delete(storedFile(
                    holder, "Binary/" + references.get(0).attachment().file()));
        }

        HttpResponse<Buffer> response = expect(200, get(OWN, card));

        assertThat(response.getHeader("warning")).contains("data is missing");
        assertThat(texts(response.bodyAsJsonObject().getJsonArray("flags"), "code"))
                .containsExactly("attachment-missing");
        assertThat(response.bodyAsString()).contains("lost-1", "_data");
    }

    @Test
    void aPatchOfSomethingElseKeepsTheAttachment() throws Exception {
        open("patched");
        expect(201, put(document("patched", inline(310_000)).put("id", "patched-1")));
        JsonArray patch = JsonArray.of(JsonObject.of("op", "replace", "path", "/status", "value", "superseded"));

        JsonObject patched = until(
                        () -> await(request(OWN, HttpMethod.PATCH, "/fhir/DocumentReference/patched-1")
                                .putHeader("content-type", "application/json-patch+json")
                                .sendBuffer(patch.toBuffer())),
                        reply -> reply.statusCode() < 503)
                .bodyAsJsonObject();

        assertThat(patched.getString("status")).isEqualTo("superseded");
        assertThat(attachmentOf(patched).equals(inline(310_000))).isTrue();
    }

    @Test
    void binaryIsReadableOnlyByReadersOfReferringEntry() throws Exception {
        String card = open(SCANNED);
        open(STRANGER);
        byte[] bytes = bytes(400_000);
        String binary = upload(bytes);
        expect(404, get(OTHER, "/fhir/" + binary));

        HttpResponse<Buffer> written = write("DocumentReference", document(SCANNED, JsonObject.of("url", binary)));

        assertThat(attachmentOf(written.bodyAsJsonObject()))
                .isEqualTo(JsonObject.of("contentType", "application/pdf", "url", binary));
        assertThat(until(() -> get(OTHER, "/fhir/" + binary), read -> read.statusCode() == 200)
                        .body()
                        .getBytes())
                .isEqualTo(bytes);
        assertThat(read(OTHER, "/fhir/" + binary + "?_format=json").getString("data"))
                .isEqualTo(base64(bytes));
        assertThat(reads(OTHER, card).encode()).contains(binary);
        assertThat(asPatient(SCANNED, binary)).isEqualTo(200);
        assertThat(asPatient(STRANGER, binary)).isEqualTo(404);
        expect(404, get("insurer", "/fhir/" + binary));
        assertThat(Files.readAllBytes(storedFile(OTHER, binary))).isNotEqualTo(bytes);
        assertThat(storedFile("insurer", binary)).doesNotExist();
    }

    @Test
    void transactionCanIncludeReferencedBinary() throws Exception {
        open("bundled");
        String name = "urn:uuid:" + UUID.randomUUID();
        JsonObject file = entry(inline(1_000).put("resourceType", "Binary")).put("fullUrl", name);

        HttpResponse<Buffer> reply = expect(
                200, write("", bundle("transaction", entry(document("bundled", JsonObject.of("url", name))), file)));
        JsonArray responses = reply.bodyAsJsonObject().getJsonArray("entry");
        String binary = attachmentOf(responses.getJsonObject(0).getJsonObject("resource"))
                .getString("url");
        assertThat(responses.getJsonObject(1).getJsonObject("response").getString("location"))
                .endsWith(binary);
        assertThat(until(() -> get(OTHER, "/fhir/" + binary), read -> read.statusCode() == 200)
                        .body()
                        .getBytes())
                .isEqualTo(bytes(1_000));
    }

    @Test
    void reviewerApprovesOnlyAfterFetchingIntactCopy() throws Exception {
        String card = open("waiting");
        expect(201, write("Observation", observation("first", "waiting").put("status", "preliminary")));
        String binary = upload(bytes(2_000));
        Path own = storedFile(OWN, binary);
        byte[] good = Files.readAllBytes(own);
        byte[] flipped = good.clone();
        flipped[7] ^= 1;
        Files.write(own, flipped);

        HttpResponse<Buffer> accepted = await(request(OWN, HttpMethod.POST, "/fhir/DocumentReference")
                .putHeader("prefer", "respond-async")
                .sendJsonObject(document("waiting", JsonObject.of("url", binary))));

        String change = accepted.getHeader("content-location").replaceFirst(".*/", "");
        // Commit a second write to the same card, to be sure that the reviewer has already tried to review the
        // document. This works because a card's proposals are reviewed in order.
        assertThat(write("Observation", observation("later", "waiting")).statusCode())
                .isEqualTo(201);
        assertThat(section(OWN, card, "medical").encode()).contains("canary").doesNotContain("DocumentReference");
        assertThat(storedFile(OTHER, binary)).doesNotExist();
        Files.write(own, good);
        until(() -> proposal(OWN, change).getString("state"), "committed"::equals);
        assertThat(storedFile(OTHER, binary)).hasBinaryContent(good);
    }

    @Test
    void refusesFileThatDoesNotMatchItsEntry() throws Exception {
        String card = open("misled");
        Digest file = new Digest(upload(bytes(2_000)).substring("Binary/".length()));
        AttachmentReference wrongKey =
                new AttachmentReference(2_000, Digest.of(bytes(2_000)), file, Bytes.of(new byte[32]));

        String change = submit(
                        OWN,
                        changes(card),
                        document("misled", new JsonObject("{" + wrongKey.field("data") + "}"))
                                .put("id", "d"))
                .getString("change");

        until(
                () -> await(request(OWN, HttpMethod.GET, "/v1/proposals/" + change)
                                .putHeader("prefer", "wait=1")
                                .send())
                        .bodyAsString(),
                report -> report.contains("attachment-unreadable"));
    }

    @Test
    void rejectsInvalidBinaryWithReason() throws Exception {
        open("told");

        assertThat(write("DocumentReference", document("told", JsonObject.of("url", "Binary/" + "0".repeat(64))))
                        .bodyAsString())
                .contains("binary-unknown");
        assertThat(send(Buffer.buffer()).bodyAsString()).contains("The Binary is empty");
        assertThat(write("Binary", JsonObject.of("resourceType", "Binary", "data", "%"))
                        .bodyAsString())
                .contains("base64");
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), consortium.port(OWN))) {
            String head = String.join(
                    "\r\n",
                    "POST /fhir/Binary HTTP/1.1",
                    "host: localhost",
                    "authorization: Bearer %s",
                    "content-length: %d",
                    "",
                    "");
            socket.getOutputStream()
                    .write(head.formatted(consortium.token(OWN), AttachmentReference.MAX_BYTES + 1)
                            .getBytes(StandardCharsets.US_ASCII));
            assertThat(socket.getInputStream())
                    .asString(StandardCharsets.UTF_8)
                    .contains("413", "size limit of 100 MiB");
        }
    }

    @Test
    void anErasureDeletesTheFilesAndTheirKeysBeforeTheReceipts() throws Exception {
        JsonObject opened = post(OWN, "/v1/cards", change(patient("gone")).put("parties", JsonArray.of(OWN, OTHER)))
                .bodyAsJsonObject();
        proposal(OWN, opened.getString("change"));
        String binary = upload(bytes(3_000));
        expect(201, write("DocumentReference", document("gone", JsonObject.of("url", binary))));
        assertThat(storedFile(OTHER, binary)).exists();

        String erasure = post(
                        OWN,
                        "/v1/cards/%s/erasures".formatted(opened.getString("card")),
                        JsonObject.of("section", "medical"))
                .bodyAsJsonObject()
                .getString("change");
        until(() -> get(OTHER, "/v1/erasures").bodyAsString(), open -> open.contains(erasure));
        post(OTHER, "/v1/erasures/" + erasure + "/answer", JsonObject.of("approve", true));

        until(() -> arrayAt(proposal(OWN, erasure), "/erasure/receipts").size(), receipts -> receipts == 2);
        for (String holder : List.of(OWN, OTHER)) {
            assertThat(storedFile(holder, binary)).doesNotExist();
            expect(404, get(holder, "/fhir/" + binary));
        }
    }

    private static byte[] bytes(int length) {
        byte[] bytes = new byte[length];
        new Random(length).nextBytes(bytes);
        return bytes;
    }

    private static String base64(byte[] bytes) {
        return Base64.getEncoder().encodeToString(bytes);
    }

    private static JsonObject inline(int length) {
        return JsonObject.of("contentType", "application/pdf", "data", base64(bytes(length)), "language", "en");
    }

    private static JsonObject document(String patient, JsonObject attachment) {
        return json("""
                {resourceType: 'DocumentReference', status: 'current', subject: {reference: ?},
                 content: [{attachment: ?}]}
                """, "Patient/" + patient, attachment);
    }

    private static JsonObject attachmentOf(JsonObject document) {
        assertThat(document.containsKey("content")).as(document::encode).isTrue();
        return document.getJsonArray("content").getJsonObject(0).getJsonObject("attachment");
    }

    private static String upload(byte[] bytes) throws Exception {
        return expect(201, send(Buffer.buffer(bytes))).getHeader("location").replaceFirst(".*/fhir/", "");
    }

    private static HttpResponse<Buffer> send(Buffer pdf) throws Exception {
        return await(request(OWN, HttpMethod.POST, "/fhir/Binary")
                .putHeader("content-type", "application/pdf")
                .sendBuffer(pdf));
    }

    private static HttpResponse<Buffer> write(String type, JsonObject resource) throws Exception {
        return sendUntilDecided(HttpMethod.POST, type, resource);
    }

    private static HttpResponse<Buffer> put(JsonObject document) throws Exception {
        return sendUntilDecided(HttpMethod.PUT, "DocumentReference/" + document.getString("id"), document);
    }

    private static HttpResponse<Buffer> sendUntilDecided(HttpMethod method, String path, JsonObject resource) {
        return until(
                () -> await(request(OWN, method, "/fhir/" + path)
                        .putHeader("content-type", JSON)
                        .sendBuffer(resource.toBuffer())),
                reply -> reply.statusCode() < 503);
    }

    private static int asPatient(String patient, String binary) throws Exception {
        return await(consortium
                        .anonymous(OTHER, HttpMethod.GET, "/fhir/" + binary)
                        .bearerTokenAuthentication(consortium.patientToken(OTHER, patient))
                        .send())
                .statusCode();
    }

    private static Path storedFile(String organization, String binary) {
        String name = binary.substring("Binary/".length());
        return directory.resolve(Path.of("views", organization, "attachments-of-view.db", name.substring(0, 2), name));
    }
}
