package health.countersign.server;

import static health.countersign.processes.Eventually.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.client.HttpResponse;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Reads a card that is large enough to be streamed, through the HTTP APIs. */
class LargeCardIT extends MemberApiTestBase {
    private static final String HOSPITAL = "hospital-a";
    private static final int PER_BUNDLE = 2_001;
    private static final int OBSERVATIONS = 5 * PER_BUNDLE;
    private static final String ICU_PATIENT = UUID.randomUUID().toString();
    private static final String DATA = Base64.getEncoder().encodeToString(new byte[400_000]);

    private String card;

    @BeforeAll
    void importPatient() {
        List.of("billing-office", "insurer").forEach(consortium::stop);
        card = open(ICU_PATIENT);
        for (int from = 0; from < OBSERVATIONS; from += PER_BUNDLE) {
            JsonObject[] entries = IntStream.range(from, from + PER_BUNDLE)
                    .mapToObj(number ->
                            observation("o" + number, ICU_PATIENT).put("code", JsonObject.of("text", "test " + number)))
                    .map(MemberApiTestBase::entry)
                    .toArray(JsonObject[]::new);
            expect(200, post(HOSPITAL, "/fhir", bundle("batch", entries)));
        }
        JsonObject document = JsonObject.of(
                "resourceType",
                "DocumentReference",
                "status",
                "current",
                "subject",
                reference("Patient/" + ICU_PATIENT),
                "content",
                List.of(Map.of("attachment", Map.of("contentType", "application/pdf", "data", DATA))));
        expect(201, post(HOSPITAL, "/fhir/DocumentReference", document));
        until(() -> read(HOSPITAL, "/fhir/Patient/" + ICU_PATIENT + "/$everything?_count=0")
                        .getInteger("total")
                == OBSERVATIONS + 2);
    }

    @Test
    void streamsCardAndHistoryWithInlineAttachments() {
        HttpResponse<Buffer> response = expect(200, get(HOSPITAL, "/v1/cards/" + card));
        HttpResponse<Buffer> history = expect(200, get(HOSPITAL, "/v1/cards/" + card + "/history"));

        assertThat(response.getHeader("transfer-encoding")).isEqualTo("chunked");
        assertThat(response.getHeader("card-revision")).hasSize(64);
        JsonObject body = response.bodyAsJsonObject();
        assertThat(body.getJsonArray("flags")).isEmpty();
        assertThat(body.getJsonObject("sections")
                        .getJsonObject("medical")
                        .getJsonArray("entries")
                        .size())
                .isEqualTo(OBSERVATIONS + 1);
        assertThat(history.bodyAsJsonObject().getJsonArray("changes").stream()
                        .mapToInt(change ->
                                ((JsonObject) change).getJsonArray("entries").size())
                        .sum())
                .isEqualTo(OBSERVATIONS + 2);
        assertThat(response.bodyAsString().contains(DATA)).isTrue();
        assertThat(history.bodyAsString().contains(DATA)).isTrue();
    }

    @Test
    void clientsThatStopReadingAreAuditedAndBlockNobody() throws Exception {
        int audited = Collections.frequency(auditedReads(HOSPITAL, card), "card");
        List<Socket> stalled = new ArrayList<>();
        try {
            while (stalled.size() < 6) {
                stalled.add(new Socket());
                readOnlyTheStatus(stalled.getLast());
            }

            assertThat(Collections.frequency(auditedReads(HOSPITAL, card), "card"))
                    .isEqualTo(audited + stalled.size());
            expect(200, get(HOSPITAL, "/v1/cards/" + card));
            assertThat(read(HOSPITAL, "/fhir/Observation?status=final&_count=1&patient=" + ICU_PATIENT)
                            .getInteger("total"))
                    .isEqualTo(OBSERVATIONS);
        } finally {
            for (Socket socket : stalled) {
                socket.close();
            }
        }
    }

    @Test
    void refusesToIncludeMoreResourcesThanFitInMemory() {
        HttpResponse<Buffer> response =
                get(HOSPITAL, "/fhir/Patient?_revinclude=Observation:patient&_id=" + ICU_PATIENT);

        assertThat(expect(400, response).bodyAsString()).contains("search-too-wide");
    }

    private void readOnlyTheStatus(Socket socket) throws IOException {
        socket.setReceiveBufferSize(4_096);
        socket.setSoTimeout((int) TIMEOUT.toMillis());
        socket.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), consortium.port(HOSPITAL)));
        String request = "GET /v1/cards/%s HTTP/1.1\r\nhost: localhost\r\nauthorization: Bearer %s\r\n\r\n"
                .formatted(card, consortium.token(HOSPITAL));
        socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
        assertThat(socket.getInputStream().readNBytes(12)).asString().isEqualTo("HTTP/1.1 200");
    }
}
