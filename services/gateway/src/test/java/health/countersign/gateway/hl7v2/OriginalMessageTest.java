package health.countersign.gateway.hl7v2;

import static health.countersign.gateway.hl7v2.GatewayFixture.message;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.fhir.value.ConfidentialityCodes;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that the gateway stores each HL7 v2 message with the entries that the message changes. */
class OriginalMessageTest {
    private static final String ORDER = "OBR|1|P1|F1|24323-8^Panel^LN|||20261222073000";
    private static final String POTASSIUM = "OBX|1|NM|K||4.10||||||F";
    private static final String SODIUM = "OBX|2|NM|NA||141||||||F";
    private static final String VISIT = "PV1|1|I" + "|".repeat(17) + "V1";

    private GatewayFixture gateway;

    @BeforeEach
    void start(@TempDir Path directory) throws IOException {
        gateway = new GatewayFixture(directory);
    }

    @AfterEach
    void stop() {
        gateway.vertx.close().await();
    }

    @Test
    void eachEntryRefersToTheMessageThatLastChangedIt() throws IOException {
        String first = message("ORU^R01", "1", ORDER, POTASSIUM, SODIUM, "ZXY|Müller\r\n");
        String correction = message("ORU^R01", "1", ORDER, "OBX|1|NM|K||5.1||||||C", SODIUM);

        gateway.deliver(first, message("ORU^R01", "1", ORDER, POTASSIUM, SODIUM), correction);

        assertThat(stored("Observation")).map(this::originalOf).containsExactly(correction, first);
        assertThat(stored("Media")).hasSize(2);
        assertThat(stored("DocumentReference")).isEmpty();
        assertThat(stored("Patient").toString()).doesNotContain("Media");
    }

    @Test
    void eachPatientGetsOnlyTheirOwnSegments() throws IOException {
        String first = message("ORU^R01", "1", ORDER, POTASSIUM, "");
        String second = String.join("\r", "PID|2||2^^^HOSPA&2.999.1&ISO^MR||Roth^Jan||19700101|M", ORDER, SODIUM);

        gateway.deliver(first + second);

        assertThat(stored("Observation")).map(this::originalOf).containsExactly(first);
        assertThat(gateway.service.of("2", "Observation"))
                .map(this::originalOf)
                .containsExactly(first.substring(0, first.indexOf("PID")) + second);
        assertThat(stored("Media").toString()).contains("message-excerpt");
    }

    @Test
    void mergeHasNoOriginal() throws IOException {
        gateway.deliver(message("ADT^A40", "1", "MRG|2^^^HOSPA&2.999.1&ISO^MR"));

        assertThat(stored("Patient")).hasSize(1);
        assertThat(stored("Media")).isEmpty();
    }

    @Test
    void sharedEntryDoesNotRevealRestrictedOriginal() throws IOException {
        String admission = message("ADT^A01", "1", VISIT, "AL1|1|DA|PEN", "DG1|1||F20^^I10" + "|".repeat(15) + "Y");

        gateway.deliver(admission);

        assertThat(labelsOfOriginals()).containsExactly("R");
        assertThat(stored("Condition")).map(this::originalOf).containsExactly(admission);
        assertThat(stored("AllergyIntolerance").toString()).doesNotContain("Media");
        assertThat(stored("Media").toString()).contains("AllergyIntolerance/");
    }

    @Test
    void originalIsRestrictedByUnmappedMarkOrByStoredEntry() throws IOException {
        gateway.deliver(message("ADT^A28", "1", "PD1" + "|".repeat(12) + "Y"), message("ADT^A01", "1", VISIT));
        stored("Encounter").forEach(visit -> visit.set("meta", ConfidentialityCodes.labeledMeta(visit, "V")));

        gateway.deliver(message("ORU^R01", "1", VISIT, ORDER, POTASSIUM));

        assertThat(labelsOfOriginals()).containsExactly("R", "", "V");
    }

    @Test
    void redeliveryCompletesThePlaceholderOfADividedTransaction() throws IOException {
        AtomicBoolean interrupted = new AtomicBoolean();
        divideTransactions(bundle -> bundle.contains("\"data\"") && !interrupted.getAndSet(true) ? "under-way" : "");
        String result = message("ORU^R01", "1", ORDER, POTASSIUM);

        gateway.deliver(result);

        assertThat(interrupted).isTrue();
        assertThat(stored("Observation")).map(this::originalOf).containsExactly(result);
    }

    @Test
    void placeholderStatesWhyTheBytesAreMissing() throws IOException {
        divideTransactions(bundle -> bundle.contains("\"data\"") ? "attachments-not-kept" : "");

        gateway.deliver(message("ORU^R01", "1", ORDER, POTASSIUM));

        assertThat(stored("Media").toString()).contains("not-done", "attachments-not-kept");
    }

    @Test
    void deliversEntriesIfTheTokenCannotWriteTheOriginal() throws IOException {
        gateway.service.refusalCode.set(bundle -> bundle.contains("Media") ? "forbidden" : "");

        gateway.deliver(message("ORU^R01", "1", ORDER, POTASSIUM));

        assertThat(stored("Observation")).hasSize(1);
        assertThat(gateway.http("GET", "/v1/messages?state=delivered", "").body())
                .contains("not stored on the card. forbidden");
    }

    private void divideTransactions(UnaryOperator<String> otherwise) {
        gateway.service.refusalCode.set(
                bundle -> bundle.contains("\"transaction\"") ? "transaction-divided" : otherwise.apply(bundle));
    }

    private List<ObjectNode> stored(String type) {
        return gateway.service.of("1", type);
    }

    private Stream<String> labelsOfOriginals() {
        return stored("Media").stream()
                .map(media -> ConfidentialityCodes.ofResource(media).orElse(""));
    }

    private String originalOf(ObjectNode entry) {
        JsonNode media = gateway.service.resources.get(
                entry.path("extension").findValue("reference").asText());
        return new String(Base64.getDecoder().decode(media.at("/content/data").asText()), UTF_8);
    }
}
