package health.countersign.server;

import static health.countersign.platform.http.JsonTemplates.textAt;
import static health.countersign.processes.Eventually.await;
import static health.countersign.processes.Eventually.eventually;
import static health.countersign.processes.Eventually.until;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.client.HttpRequest;
import io.vertx.ext.web.client.HttpResponse;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.Base64;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;

/**
 * Tests the requests that FHIR clients send with their default settings. The JSON literals in this class use single
 * quotes instead of double quotes.
 */
class FhirDefaultsIT extends MemberApiTestBase {
    private static final String A = "hospital-a";
    private static final String HEAVIER = "[{'op':'replace','path':'/valueQuantity/value','value':71.250}]";
    private static final String NOTE = "[{'op':'add','path':'/note/-','value':{'text':'again'}}]";

    private static HttpResponse<Buffer> send(String organization, String request, Buffer body, String... headers)
            throws Exception {
        String[] line = request.split(" ", 2);
        HttpRequest<Buffer> sent = request(organization, HttpMethod.valueOf(line[0]), "/fhir" + line[1]);
        sent.putHeader(
                "content-type", line[0].equals("PATCH") ? "application/json-patch+json" : "application/fhir+json");
        for (int index = 0; index < headers.length; index += 2) {
            sent.putHeader(headers[index], headers[index + 1]);
        }
        return await(sent.sendBuffer(body));
    }

    private static HttpResponse<Buffer> send(String request, String body, String... headers) throws Exception {
        return send(A, request, Buffer.buffer(body.replace('\'', '"')), headers);
    }

    private static String expectBody(int status, HttpResponse<Buffer> response) {
        return expect(status, response).bodyAsString().replace('"', '\'');
    }

    private static String expectBody(int status, String request, String body, String... headers) throws Exception {
        return expectBody(status, send(request, body, headers));
    }

    /** Creates a Patient and returns its path. */
    private static String person(String identifier) throws Exception {
        return create(
                "Patient",
                "'identifier':[{'value':'%s'}],'name':[{'family':'%1$s'}],'birthDate':'1980-01-02'"
                        .formatted(identifier));
    }

    private static String weight(String patient) throws Exception {
        return create("Observation", """
            'status':'final','code':{'text':'weight'},'subject':{'reference':'%s'},'effectiveDateTime':'2026-01-01',
            'valueQuantity':{'value':70.10},'referenceRange':[{'low':{'value':0.00000010}}],
            'note':[{'text':'once'}]""".formatted(patient.substring(1)));
    }

    private static String create(String type, String fields) throws Exception {
        HttpResponse<Buffer> response =
                send("POST /" + type, "{'resourceType':'" + type + "'," + fields + "}", "prefer", "wait=25");
        expectBody(201, response);
        return "/" + type + "/" + response.bodyAsJsonObject().getString("id");
    }

    private static String applyPatch(String path, String patch) throws Exception {
        return expectBody(200, "PATCH " + path, patch, "prefer", "wait=25");
    }

    private static List<String> auditedReads(String identifier) {
        return auditedReads(A, textAt(read(A, "/v1/cards?identifier=" + identifier), "/cards/0"));
    }

    private static Buffer gzip(byte[] plain) throws IOException {
        ByteArrayOutputStream compressed = new ByteArrayOutputStream();
        try (GZIPOutputStream out = new GZIPOutputStream(compressed)) {
            out.write(plain);
        }
        return Buffer.buffer(compressed.toByteArray());
    }

    @Test
    void aPatchIsCountersignedAndKeepsEveryDigit() throws Exception {
        String patient = person("patched");
        String weight = weight(patient);
        String first = send("GET " + weight, "").getHeader("etag");

        applyPatch(weight, HEAVIER);
        applyPatch("/Observation?patient.identifier=patched", """
            {'resourceType':'Parameters','parameter':[{'name':'operation','part':[{'name':'type','valueCode':'replace'},
            {'name':'path','valueString':'Observation.status'},{'name':'value','valueCode':'amended'}]}]}""");

        eventually(() -> assertThat(expectBody(200, send("hospital-b", "GET " + weight, Buffer.buffer())))
                .contains("'amended'", ":71.250}", ":0.00000010}", patient.substring(1)));
        assertThat(expectBody(412, "PATCH " + weight, NOTE, "if-match", first)).contains("stale");
        assertThat(expectBody(422, "PATCH " + weight, "[{'op':'remove','path':'/status'}]"))
                .contains("Observation.status");
        expectBody(400, "PATCH " + weight, "{}");
        expectBody(404, "PATCH /Observation/nothing", NOTE);
        expectBody(400, "PATCH /Observation?_count=1", NOTE);
        expectBody(403, send("insurer", "PATCH " + patient, Buffer.buffer("[]")));
    }

    @Test
    void retriedPatchIsAppliedOnce() throws Exception {
        String weight = weight(person("twice"));
        int first = send("PATCH " + weight, NOTE, "prefer", "respond-async").statusCode();
        until(() -> expectBody(200, "GET " + weight, "").contains("again"));

        assertThat(first).isEqualTo(202);
        assertThat(applyPatch(weight, NOTE)).containsOnlyOnce("again");
        assertThat(expectBody(200, "GET " + weight + "/_history", "")).contains("'total':2");
    }

    @Test
    void failedPatchIsAuditedAsRead() throws Exception {
        String patient = person("probed");

        assertThat(expectBody(422, "PATCH " + patient, "[{'op':'test','path':'/birthDate','value':'1999'}]"))
                .contains("patch-failed");
        assertThat(auditedReads("probed")).contains("fhir " + patient.substring(1));
    }

    @Test
    void bundlePatchesEachResourceOnceAndSupportsAllReads() throws Exception {
        String patient = person("bundled");
        String weight = weight(patient);
        String data =
                Base64.getEncoder().encodeToString(HEAVIER.replace('\'', '"').getBytes(UTF_8));
        String patch = "{'resource':{'resourceType':'Binary','data':'%s'},'request':{'method':'PATCH','url':'%s'}}"
                .formatted(data, weight);
        String others = Stream.of(
                        "DELETE " + weight,
                        "GET " + patient + "/$everything",
                        "GET " + weight + "/_history",
                        "GET " + weight + "?_summary=true",
                        "GET /$export")
                .map(line -> "{'request':{'method':'%s','url':'%s'}}"
                        .formatted(line.split(" ", 2)[0], line.split(" ", 2)[1]))
                .collect(Collectors.joining(","));

        HttpResponse<Buffer> response = send(
                "POST ",
                "{'resourceType':'Bundle','type':'batch','entry':[%s,%1$s,%s]}".formatted(patch, others),
                "prefer",
                "wait=25");

        assertThat(response.bodyAsJsonObject().getJsonArray("entry"))
                .extracting(entry -> ((JsonObject) entry)
                        .getJsonObject("response")
                        .getString("status")
                        .substring(0, 3))
                .containsExactly("200", "400", "405", "200", "200", "200", "400");
        assertThat(expectBody(200, response)).contains("71.250", "entered-in-error", "SUBSETTED");
    }

    @Test
    void operationsAcceptPostAndAreAudited() throws Exception {
        String patient = person("operated");
        String weight = weight(patient);
        String onlyResults = "{'resourceType':'Parameters','parameter':[{'name':'_type','valueCode':'Observation'}]}";

        assertThat(expectBody(200, "POST " + patient + "/$everything", "")).contains("'total':2");
        assertThat(expectBody(200, "POST " + patient + "/%24everything", onlyResults))
                .contains("'total':1", "_type=Observation");
        assertThat(expectBody(200, "POST /Observation/$lastn?patient=" + patient.substring(1), "{}"))
                .contains(weight);
        assertThat(expectBody(200, "POST " + weight + "/$meta", "")).contains("valueMeta", "versionId");
        assertThat(auditedReads("operated"))
                .contains("fhir $everything", "fhir search Observation/$lastn", "fhir " + weight.substring(1));
    }

    @Test
    void validateReportsIssuesAndWritesNothing() throws Exception {
        String valid = "{'resourceType':'Patient','identifier':[{'value':'unwritten'}]}";
        String wrapped = "{'resourceType':'Parameters','parameter':[{'name':'mode','valueCode':'create'},"
                + "{'name':'resource','resource':{'resourceType':'Patient','gender':'x'}}]}";

        assertThat(expectBody(200, "POST /Patient/$validate", valid))
                .contains("'information'")
                .doesNotContain("'error'");
        assertThat(expectBody(200, "POST /Patient/1/$validate", wrapped)).contains("'error'", "Patient.gender");
        assertThat(expectBody(400, "POST /Patient/$validate?profile=urn:other", valid))
                .contains("not-supported");
        expectBody(400, "POST /Observation/$validate", valid);
        assertThat(expectBody(200, "GET /Patient?identifier=unwritten", "")).contains("'total':0");
    }

    @Test
    void everyReadSupportsSubsetsThatCannotBeSaved() throws Exception {
        String patient = person("part");
        String weight = weight(patient);
        String version = textAt(send("GET " + weight, "").bodyAsJsonObject(), "/meta/versionId");

        for (String prefix : List.of(
                weight + "?",
                weight + "/_history?",
                weight + "/_history/" + version + "?",
                patient + "/$everything?",
                "/Observation?patient.identifier=part&")) {
            assertThat(expectBody(200, "GET " + prefix + "_summary=true", ""))
                    .contains("70.10", "SUBSETTED")
                    .doesNotContain("'note'");
            assertThat(expectBody(200, "GET " + prefix + "_elements=note", ""))
                    .contains("'note'")
                    .doesNotContain("70.10");
        }
        assertThat(expectBody(200, "GET /metadata?_summary=true", ""))
                .contains("SUBSETTED")
                .doesNotContain("searchParam");
        assertThat(expectBody(422, "PUT " + weight, expectBody(200, "GET " + weight + "?_summary=true", "")))
                .contains("subsetted");
    }

    @Test
    void unsupportedRequestsSuggestAlternative() throws Exception {
        for (String request : List.of(
                "GET /_history",
                "GET /Patient/_history",
                "GET /$export",
                "POST /Patient/$merge",
                "GET /Patient/1/%24graph",
                "GET /Patient/1/Observation",
                "GET ?_type=Patient")) {
            assertThat(expectBody(400, request, ""))
                    .as(request)
                    .contains("'code':'not-supported'")
                    .containsPattern("(is|are) not supported");
        }
        assertThat(expectBody(405, "DELETE /Observation/1", "")).contains("status set to entered-in-error", "erasures");
        assertThat(send("DELETE /Patient/1", "").getHeader("allow")).isEqualTo("GET, PATCH, PUT");
    }

    @Test
    void supportsGzipInRequestsAndResponses() throws Exception {
        HttpResponse<Buffer> compressed = send("GET /metadata", "", "accept-encoding", "deflate, gzip;q=0.8");
        HttpResponse<Buffer> plain = send("GET /metadata", "", "accept-encoding", "gzip;q=0");
        Buffer person =
                gzip("{\"resourceType\":\"Patient\",\"name\":[{\"family\":\"Packed\"}],\"birthDate\":\"1970-01-01\"}"
                        .getBytes(UTF_8));

        assertThat(compressed.getHeader("content-encoding")).isEqualTo("gzip");
        assertThat(new GZIPInputStream(
                        new ByteArrayInputStream(compressed.body().getBytes())))
                .hasBinaryContent(plain.body().getBytes());
        assertThat(expectBody(201, send(A, "POST /Patient", person, "content-encoding", "gzip", "prefer", "wait=25")))
                .contains("Packed");
        expectBody(400, send(A, "POST /Patient", person.slice(0, 30), "content-encoding", "gzip"));
        expectBody(415, send(A, "POST /Patient", person, "content-encoding", "br"));
    }

    @Test
    void writeResponseIsCompressedOnce() throws Exception {
        String name = "x".repeat(2_000);
        String person = "{'resourceType':'Patient','name':[{'text':'%s'}]}".formatted(name);

        HttpResponse<Buffer> compressed = send("POST /Patient", person, "accept-encoding", "gzip", "prefer", "wait=25");

        assertThat(new GZIPInputStream(
                        new ByteArrayInputStream(compressed.body().getBytes())))
                .asString(UTF_8)
                .contains(name);
    }

    @Test
    void errorNamesExceededLimit() throws Exception {
        Buffer empties = Buffer.buffer();
        Buffer empty = gzip(new byte[0]);
        IntStream.range(0, 100_000).forEach(member -> empties.appendBuffer(empty));
        String[] form = {"content-type", "application/x-www-form-urlencoded"};
        // Random text stays too large after the change is compressed.
        byte[] noise = new byte[780_000];
        new Random(1).nextBytes(noise);
        String large = "{'resourceType':'Patient','birthDate':'1960-01-01','name':[{'family':'Large','text':'%s'}]}"
                .formatted(Base64.getEncoder().encodeToString(noise));

        assertThat(expectBody(413, send(A, "POST /Patient", gzip(new byte[30_000_000]), "content-encoding", "gzip")))
                .contains("decompressed", "http.body-limit");
        expectBody(400, send(A, "POST /Patient", empties, "content-encoding", "gzip"));
        assertThat(expectBody(413, "POST /Patient", large))
                .contains("encrypted and encoded change", "exceeds the limit of 921600 bytes");
        assertThat(expectBody(400, "POST /Patient", "{'a':" + "[".repeat(70) + "]".repeat(70) + "}"))
                .contains("64 nesting levels");
        expectBody(200, "POST /Observation/_search", "code=" + "1234-5,".repeat(2_000) + "1", form);
        assertThat(expectBody(400, "POST /Observation/_search", "code=" + "1".repeat(30_000), form))
                .contains("24576 bytes");
    }
}
