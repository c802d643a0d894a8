package health.countersign.gateway.hl7v2;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.gateway.journal.DeliveryAttempt;
import health.countersign.gateway.journal.Journal;
import health.countersign.gateway.journal.JournalBackup;
import health.countersign.gateway.journal.JournalEntry;
import health.countersign.gateway.journal.JournalSettings;
import health.countersign.gateway.journal.MessageState;
import health.countersign.gateway.journal.MessageWarning;
import health.countersign.gateway.journal.ParsedIncomingMessage;
import health.countersign.gateway.journal.UndeliveredReason;
import health.countersign.platform.settings.Secret;
import io.vertx.core.buffer.Buffer;
import java.io.IOException;
import java.io.OutputStream;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the list of delivered messages whose warnings await a review. */
class MessageReviewTest {
    private static final String LIST = "/v1/messages?attention=true";
    private static final MessageWarning LOST =
            MessageWarning.notStored("AllergyIntolerance", "Penicillin was not stored.");
    private static final MessageWarning NOTE = MessageWarning.routine("An identifier was ignored.");

    @TempDir
    private Path directory;

    private GatewayFixture fixture;
    private JournalSettings settings;
    private Journal journal;

    /** Opens the journal directly, so that the tests do not depend on how a mapper classifies its warnings. */
    @BeforeEach
    void openJournal() throws IOException {
        fixture = new GatewayFixture(directory);
        fixture.stop();
        settings = settingsIn("journal");
        journal = open(settings);
    }

    @AfterEach
    void stop() {
        fixture.vertx.close().await();
    }

    @Test
    void pagesThroughUnreviewedMessagesAndRecordsTheReviewer() throws IOException {
        deliver("routine", List.of(NOTE), List.of());
        String first = deliver("at delivery", List.of(NOTE), List.of(LOST)).id();
        IntStream.range(0, 100).forEach(number -> deliver("on arrival " + number, List.of(LOST), List.of()));
        journal.close().await();
        assertThat(directory.resolve("journal/journal.db")).content(ISO_8859_1).doesNotContain("Penicillin");
        fixture.start(Map.of());

        HttpResponse<String> page = fixture.http("GET", LIST, "");
        JsonNode listed = StubService.json(page.body());
        assertThat(listed.path("total").asInt()).isEqualTo(101);
        assertThat(listed.at("/messages/0/id").asText()).isEqualTo(first);
        assertThat(listed.at("/messages/0/needsReview").asBoolean()).isTrue();
        assertThat(get(page.headers().firstValue("link").orElseThrow().split("[<>]", -1)[1])
                        .path("messages"))
                .hasSize(1);
        GatewayFixture.await()
                .until(() -> fixture.metrics()
                                .get("countersign.gateway.unreviewed.messages")
                                .gauge()
                                .value()
                        == 101);

        String path = "/v1/messages/" + first;
        assertThat(fixture.http("POST", path + "/review", "").statusCode()).isEqualTo(204);
        assertThat(fixture.http("POST", path + "/review", "").body()).contains("nothing-to-review");
        assertThat(get(path).path("history").toString()).contains("\"action\":\"reviewed\",\"by\":\"clerk\"");
        assertThat(get("/v1/messages").path("unreviewed").asInt()).isEqualTo(100);
        assertThat(fixture.http("GET", LIST + "&state=refused", "").statusCode())
                .isEqualTo(400);
    }

    @Test
    void retentionAndBackupKeepAMessageUntilItIsReviewed() throws IOException {
        JournalEntry routine = deliver("routine", List.of(NOTE), List.of());
        JournalEntry lost = deliver("lost", List.of(LOST), List.of());
        JournalSettings copy = settingsIn("copy");
        try (OutputStream out =
                Files.newOutputStream(Files.createDirectories(copy.directory()).resolve("journal.db"))) {
            JournalBackup.write(settings, out);
        }
        assertThat(open(copy).listUnreviewed(0, 9).await())
                .extracting(JournalEntry::id)
                .containsExactly(lost.id());

        journal.eraseOld().await();
        assertThat(journal.content(routine).await()).isEmpty();
        assertThat(journal.content(lost).await()).isPresent();

        journal.review(lost.id(), "nurse").await();
        journal.eraseOld().await();
        assertThat(journal.content(lost).await()).isEmpty();
    }

    @Test
    void reviewedMessageReturnsOnlyWithANewWarning() {
        JournalEntry message = deliver("lost", List.of(), List.of(LOST));
        assertThat(journal.review(message.id(), "nurse")
                        .await()
                        .flatMap(JournalEntry::details)
                        .orElseThrow()
                        .sender())
                .isEmpty();

        recordDelivery(message, List.of(LOST, NOTE));
        assertThat(journal.countUnreviewed().await()).isZero();
        recordDelivery(message, List.of(MessageWarning.attention("A result was retracted.")));
        assertThat(journal.countUnreviewed().await()).isOne();
        journal.erase(message, Optional.empty()).await();
        assertThat(journal.countUnreviewed().await()).isZero();
    }

    private JournalSettings settingsIn(String folder) {
        return new JournalSettings(directory.resolve(folder), new Secret(GatewayFixture.KEY), Duration.ZERO);
    }

    private Journal open(JournalSettings location) {
        return Journal.open(fixture.vertx, location, InstantSource.system()).await();
    }

    private JournalEntry deliver(String content, List<MessageWarning> onArrival, List<MessageWarning> atDelivery) {
        ParsedIncomingMessage incoming = new ParsedIncomingMessage(
                Buffer.buffer(content), "ORU^R01", List.of(), Set.of(), Optional.empty(), onArrival);
        JournalEntry message = journal.store("care", List.of(incoming)).await().get(0);
        recordDelivery(message, atDelivery);
        return message;
    }

    private void recordDelivery(JournalEntry message, List<MessageWarning> warnings) {
        DeliveryAttempt attempt = new DeliveryAttempt(
                MessageState.DELIVERED,
                UndeliveredReason.NONE,
                List.of(),
                Duration.ZERO,
                false,
                warnings,
                Optional.empty());
        journal.recordAttempt(message, attempt, Optional.empty()).await();
    }

    private JsonNode get(String path) {
        return StubService.json(fixture.http("GET", path, "").body());
    }
}
