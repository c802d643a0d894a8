package health.countersign.gateway.hl7v2;

import static health.countersign.gateway.hl7v2.GatewayFixture.controlId;
import static health.countersign.gateway.hl7v2.GatewayFixture.message;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("campaign")
class GatewayTest {
    @TempDir
    private Path directory;

    private GatewayFixture fixture;

    @BeforeEach
    void start() throws IOException {
        fixture = new GatewayFixture(directory);
    }

    @AfterEach
    void stop() {
        fixture.vertx.close().await();
    }

    private static String result(String patient, String order, String value) {
        return message("ORU^R01", patient, "OBR|1||" + order + "|Panel", "OBX|1|ST|K||" + value + "||||||F");
    }

    @Test
    void reportsTheSecurityOfMllp() {
        assertThat(StubService.json(fixture.http("GET", "/v1/security", "").body())
                        .toString())
                .startsWith("{\"check\":\"mllp-tls\",\"result\":\"ok\",\"detail\":");
    }

    @Test
    void reportsErrorInAckAndStoresMessage() throws Exception {
        Map<String, String> acks = Map.of(
                message("ADT^A04", "1").replaceFirst("\\|K\\d+\\|", "||"),
                "MSA|AE||.*ERR||MSH^1^10|101",
                message("ADT^A04", ""),
                "MSA|AE|.*ERR||PID^1^3|101",
                message("ADT^A20", "1"),
                "MSA|AR|.*ERR||MSH^1^9|201",
                message("BAR^P01", "1").replace("2.5.1", "2.3"),
                "MSA|AR|.*ERR|MSH^1^9^200&",
                message("DFT^P03", "1", "FT1|1"),
                "MSA|AR|.*cannot submit charges",
                message("ORU^R01", "1", "OBR|1|||P", "OBX|1|ED|P||^application^pdf^Base64^%%%"),
                "MSA|AE|.*ERR||OBX^1^5|102",
                message("ORU^R01", "1").replace("2.5.1", "2.5.1|||AL"),
                "MSA|CR|.*ERR||OBR^1|100",
                "GET / HTTP/1.1",
                "MSA|AE||.*must begin with MSH");

        for (Map.Entry<String, String> each : acks.entrySet()) {
            assertThat(fixture.send(each.getKey()))
                    .containsSubsequence(each.getValue().split("\\.\\*", -1));
        }

        assertThat(StubService.json(fixture.http("GET", "/v1/messages", "").body())
                        .findValuesAsText("state"))
                .hasSameSizeAs(acks.keySet())
                .containsOnly("rejected");
        assertThat(fixture.service.resources).isEmpty();
    }

    @Test
    void acknowledgesFragmentedAndOversizedFramesInOrder() throws Exception {
        List<String> messages =
                List.of(result("1", "A", "a"), result("1", "B", "b".repeat(100_000)), result("1", "C", "c"));
        byte[] bytes = messages.stream()
                .map(text -> "\u000B" + text + "\u001C\r\n")
                .collect(Collectors.joining())
                .getBytes(UTF_8);

        try (Socket socket = fixture.connect("care")) {
            for (int at = 0; at < bytes.length; at += 77) {
                socket.getOutputStream().write(bytes, at, Math.min(77, bytes.length - at));
            }

            assertThat(GatewayFixture.readAck(socket)).contains("MSA|AA|" + controlId(messages.get(0)));
            assertThat(GatewayFixture.readAck(socket))
                    .contains("MSA|AR|" + controlId(messages.get(1)), "exceeds the limit of 100000 bytes");
            assertThat(GatewayFixture.readAck(socket)).contains("MSA|AA|" + controlId(messages.get(2)));
        }
    }

    @Test
    void batchGetsOneAckWithinSizeLimit() throws Exception {
        String warned = message("ORU^R01", "2", "OBR|1||A|Panel", "OBX|1|DT|K||never||||||F\r".repeat(500));

        String ack = fixture.send("FHS|^~\\&\rBHS|^~\\&\r" + result("1", "A", "a") + "\r" + warned + "BTS|7\rFTS|1\r");

        assertThat(ack)
                .startsWith("BHS|")
                .containsSubsequence("MSA|AA|", "MSA|AA|", "|W|", "BTS|2")
                .hasSizeLessThan(4_093);
    }

    @Test
    void truncatedBatchIsDeliveredAndReported() throws Exception {
        String last = result("2", "B", "b");

        String ack = fixture.send("BHS|^~\\&\r" + result("1", "A", "a") + "\r" + last);

        assertThat(ack).containsSubsequence("MSA|AA|", "MSA|AA|", "ERR||BTS|100", "BTS|2|BTS: The trailer is missing.");
        assertThat(fixture.await(last, "delivered").path("attention").toString())
                .contains("may be incomplete");
    }

    @Test
    void acknowledgesDuringOutageAndDeliversOnceAfterRestart() throws Exception {
        fixture.service.unavailable.set(true);
        List<String> messages = IntStream.range(0, 60)
                .mapToObj(n -> result("P" + n % 6, "O" + n, "v" + n))
                .toList();
        List<String> acks = new ArrayList<>();
        for (String message : messages) {
            acks.add(fixture.send(message));
        }
        assertThat(acks).allMatch(ack -> ack.contains("MSA|AA|"));
        fixture.stop();
        fixture.service.dropResponses.set(true);
        fixture.service.unavailable.set(false);
        fixture.start(Map.of());
        GatewayFixture.await().atMost(GatewayFixture.TIMEOUT).until(() -> fixture.service.writes.get() > 0);
        fixture.service.dropResponses.set(false);

        assertThat(fixture.send(messages.get(7))).isEqualTo(acks.get(7));

        messages.forEach(message -> fixture.await(message, "delivered"));
        for (int patient = 0; patient < 6; patient++) {
            int first = patient;
            assertThat(fixture.service.of("P" + patient, "Observation"))
                    .map(result -> result.path("valueString").asText())
                    .containsExactlyElementsOf(IntStream.range(0, 10)
                            .mapToObj(n -> "v" + (first + 6 * n))
                            .toList());
        }
    }

    @Test
    void refusedMessageBlocksOnlyItsPatientUntilCorrected() throws Exception {
        String wrong = result("1", "A", "REFUSE");
        String later = result("1", "B", "later");
        fixture.send(wrong);
        fixture.send(later);
        JsonNode refused = fixture.await(wrong, "refused");
        String path = "/v1/messages/" + refused.path("id").asText();
        fixture.deliver(result("2", "A", "another patient"));
        assertThat(refused.path("reason").asText()).contains("hospital-b: not this one");
        assertThat(refused.has("codes")).isFalse();
        assertThat(fixture.report(later).path("heldBackBy")).isEqualTo(refused.path("id"));
        assertThat(fixture.http("POST", path + "/resend", "nonsense").statusCode())
                .isEqualTo(422);

        assertThat(fixture.http("POST", path + "/resend", wrong.replace("REFUSE", "right"))
                        .statusCode())
                .isEqualTo(202);

        fixture.await(later, "delivered");
        assertThat(fixture.service.of("1", "Observation"))
                .map(result -> result.path("valueString").asText())
                .containsExactly("right", "later");
        assertThat(fixture.http("GET", path + "/content?original=true", "").body())
                .isEqualTo(wrong);
        assertThat(fixture.report(wrong).path("history").findValuesAsText("action"))
                .containsExactly("corrected", "read");
        assertThat(fixture.http("POST", path + "/resend", "").statusCode()).isEqualTo(409);
    }

    @Test
    void sameControlIdWithDifferentContentIsNewMessage() throws Exception {
        String first = result("1", "A", "a");
        fixture.deliver(first);

        fixture.send(first.replace("||A|", "||B|"));

        GatewayFixture.await()
                .atMost(GatewayFixture.TIMEOUT)
                .until(() -> fixture.service.of("1", "Observation").size() == 2);
        assertThat(StubService.json(fixture.http("GET", "/v1/trace/" + controlId(first), "")
                                .body())
                        .path("messages"))
                .hasSize(2);
    }

    @Test
    void journalIsEncryptedAndErasesDeliveredMessages() throws Exception {
        String message = result("Number4711", "A", "Canary") + "\rZPI|VIP";
        fixture.deliver(message);
        String content = "/v1/messages/" + fixture.report(message).path("id").asText() + "/content";
        assertThat(fixture.http("GET", content, "").body()).isEqualTo(message);
        fixture.stop();
        assertThat(Files.readString(directory.resolve("journal/journal.db"), ISO_8859_1))
                .doesNotContain("Canary", "Weber", "Number4711");
        assertThatThrownBy(() -> fixture.start(
                        Map.of("journal", Map.of("directory", "journal", "key", GatewayFixture.KEY + "x"))))
                .hasMessageContaining("a different 'journal.key'");
        fixture.service.resources.clear();

        fixture.start(Map.of("journal", Map.of("directory", "journal", "key", GatewayFixture.KEY, "keep", "0s")));

        GatewayFixture.await()
                .atMost(GatewayFixture.TIMEOUT)
                .until(() -> fixture.http("GET", content, "").statusCode() == 410);
        assertThat(fixture.send(message)).contains("MSA|AA|");
        assertThat(StubService.json(fixture.http("GET", "/v1/messages?state=queued,waiting,delivered", "")
                                .body())
                        .findValuesAsText("erased"))
                .containsExactly("true");
        assertThat(fixture.service.resources).isEmpty();
    }

    @Test
    void onlyOwnOrganizationCanAccessMessages() {
        assertThat(fixture.http("GET", "/v1/messages", "", "none").statusCode()).isEqualTo(401);
        assertThat(fixture.http("GET", "/v1/messages", "", fixture.token("hospital-b", "cards:read"))
                        .statusCode())
                .isEqualTo(403);
        assertThat(fixture.http("POST", "/v1/messages?format=care", "x", fixture.token("hospital-a", "cards:read"))
                        .statusCode())
                .isEqualTo(403);
    }
}
