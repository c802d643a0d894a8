package health.countersign.gateway.hl7v2;

import static health.countersign.gateway.hl7v2.GatewayFixture.controlId;
import static health.countersign.gateway.hl7v2.GatewayFixture.message;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that erasing or correcting an undelivered message withdraws its undecided changes. */
@Tag("campaign")
class WithdrawalTest {
    @TempDir
    Path directory;

    private GatewayFixture fixture;
    private StubProposals proposals;

    @BeforeEach
    void start() throws IOException {
        fixture = new GatewayFixture(directory);
        proposals = fixture.service.proposals;
    }

    @AfterEach
    void stop() {
        fixture.vertx.close().await();
    }

    @Test
    void withdrawsOnlyTheChangeOfTheErasedMessage() throws IOException {
        String erased = result("1", "UNDECIDED");
        String path = sendUntilWaiting(erased);
        String other = result("2", "UNDECIDED");
        fixture.send(other.replace("|" + controlId(other) + "|", "|" + controlId(erased) + "|"));
        until(() -> proposals.changes.size() == 2);

        HttpResponse<String> response = erase(path);

        assertThat(response.statusCode()).isEqualTo(204);
        assertThat(response.headers().firstValue("x-committed-changes")).isEmpty();
        assertThat(field(path, "state")).isEqualTo("discarded");
        assertThat(proposals.states()).containsExactly("withdrawn", "pending");
    }

    @Test
    void remembersChangeIdAcrossRestart() throws IOException {
        proposals.untraceable.set(true);
        String path = sendUntilWaiting(result("1", "UNDECIDED"));
        fixture.stop();
        fixture.start(Map.of());

        eraseAfterServiceIsIdle(path);

        assertThat(proposals.states()).containsExactly("withdrawn");
    }

    @Test
    void findsChangeWhoseResponseWasLost() throws IOException {
        proposals.dropResponses.set(true);
        String path = sendUntilWaiting(result("1", "UNDECIDED"));

        assertProblem(erase(path), 503, "withdrawal-pending");
        eraseAfterServiceIsIdle(path);

        assertThat(proposals.states()).containsExactly("withdrawn");
    }

    @Test
    void sameDataInNewMessageIsProposedAgain() throws IOException {
        erase(sendUntilWaiting(result("1", "UNDECIDED")));

        sendUntilWaiting(result("1", "UNDECIDED"));

        assertThat(proposals.states()).containsExactly("withdrawn", "pending");
    }

    @Test
    void correctionWithdrawsTheUncorrectedChange() throws IOException {
        String wrong = result("1", "UNDECIDED");
        String path = sendUntilWaiting(wrong);

        assertThat(correct(path, wrong).statusCode()).isEqualTo(202);

        fixture.await(wrong, "delivered");
        assertThat(proposals.states()).containsExactly("withdrawn");
        assertThat(fixture.service.of("1", "Observation").toString()).contains("right");
    }

    @Test
    void deliversMessageIfErasureIsTooLate() throws IOException {
        String message = result("1", "UNDECIDED");
        String path = sendUntilWaiting(message);
        proposals.stateAfterWithdrawal.set("committed");

        assertProblem(erase(path), 409, "withdrawal-too-late");

        fixture.await(message, "delivered");
        assertThat(proposals.states()).containsExactly("committed");
        assertThat(erase(path).statusCode()).isEqualTo(204);
        assertThat(field(path, "state")).isEqualTo("delivered");
    }

    @Test
    void doesNotStoreCorrectionThatIsTooLate() throws IOException {
        String wrong = result("1", "UNDECIDED");
        String path = sendUntilWaiting(wrong);
        proposals.stateAfterWithdrawal.set("committed");

        assertProblem(correct(path, wrong), 409, "withdrawal-too-late");

        fixture.await(wrong, "delivered");
        assertThat(fixture.http("GET", path + "/content", "").body()).isEqualTo(wrong);
    }

    @Test
    void repeatedRequestLearnsThatPendingWithdrawalWasTooLate() throws IOException {
        String message = result("1", "UNDECIDED");
        String path = sendUntilWaiting(message);
        proposals.stateAfterWithdrawal.set("endorsed");
        assertProblem(erase(path), 503, "withdrawal-pending");

        proposals.changes.get(0).state().set("committed");
        fixture.await(message, "delivered");

        assertProblem(erase(path), 409, "withdrawal-too-late");
        assertThat(erase(path).statusCode()).isEqualTo(204);
    }

    @Test
    void pendingWithdrawalContinuesAfterRestartWithoutWritingAgain() throws IOException {
        String message = result("1", "UNDECIDED");
        String path = sendUntilWaiting(message);
        proposals.stateAfterWithdrawal.set("pending");
        assertProblem(erase(path), 503, "withdrawal-pending");
        int writes = proposals.writes.get();
        fixture.service.unavailable.set(true);
        assertProblem(erase(path), 503, "withdrawal-pending");
        fixture.stop();

        proposals.stateAfterWithdrawal.set("withdrawn");
        fixture.service.unavailable.set(false);
        fixture.start(Map.of());

        assertThat(fixture.await(message, "refused").path("reason").asText()).startsWith("withdrawn: ");
        assertThat(proposals.writes).hasValue(writes);
        assertThat(fixture.http("POST", path + "/resend", "").statusCode()).isEqualTo(202);
        until(() -> proposals.changes.size() == 2);
        assertThat(proposals.states()).containsExactly("withdrawn", "pending");
    }

    @Test
    void erasesMessagesWithoutProposalWhileServiceIsUnavailable() throws IOException {
        String refused = result("1", "REFUSE");
        fixture.send(refused);
        String path =
                "/v1/messages/" + fixture.await(refused, "refused").path("id").asText();
        fixture.service.unavailable.set(true);

        assertThat(erase(path).statusCode()).isEqualTo(204);
        assertThat(erase(sendUntilWaiting(result("2", "fine"))).statusCode()).isEqualTo(204);
    }

    @Test
    void erasesPartlyAppliedMessageAndReportsItsCommittedChanges() throws IOException {
        String second = result("2", "UNDECIDED");
        String path = sendUntilWaiting(result("1", "fine") + second.substring(second.indexOf("\rPID")));

        HttpResponse<String> response = erase(path);

        assertThat(response.statusCode()).isEqualTo(204);
        assertThat(response.headers().firstValue("x-committed-changes")).hasValue("1");
        assertThat(proposals.states()).containsExactly("withdrawn");
        assertThat(fixture.service.of("1", "Observation")).hasSize(1);
    }

    @Test
    void messageOfOlderReleaseIsErasedOnceAnAttemptHasIdentifiedItsChange() throws IOException, SQLException {
        fixture.service.unavailable.set(true);
        String path = sendUntilWaiting(result("1", "UNDECIDED"));
        fixture.stop();
        try (Connection journal =
                        DriverManager.getConnection("jdbc:sqlite:" + directory.resolve("journal/journal.db"));
                Statement statement = journal.createStatement()) {
            statement.executeUpdate("DROP TABLE proposals; DELETE FROM notes WHERE name <> 'key check'");
        }
        proposals.untraceable.set(true);
        fixture.start(Map.of());

        assertProblem(erase(path), 503, "withdrawal-pending");
        fixture.service.unavailable.set(false);
        until(() -> field(path, "reason").startsWith("undecided"));

        assertThat(erase(path).statusCode()).isEqualTo(204);
        assertThat(proposals.states()).containsExactly("withdrawn");
        assertThat(proposals.changes.get(0).bundle())
                .as("the Bundle must equal that of the older release, which had no id")
                .doesNotContain("\"id\":\"ref-");
    }

    private static String result(String patient, String value) {
        return message("ORU^R01", patient, "OBR|1||A|Panel", "OBX|1|ST|K||" + value + "||||||F");
    }

    /** Sends a message, waits until its first attempt has ended, and returns its path. */
    private String sendUntilWaiting(String message) throws IOException {
        fixture.send(message);
        return "/v1/messages/" + fixture.await(message, "waiting").path("id").asText();
    }

    private HttpResponse<String> erase(String path) {
        return fixture.http("DELETE", path, "");
    }

    /** Repeats the request, and lets the time pass in which the service could still process an unanswered write. */
    private void eraseAfterServiceIsIdle(String path) {
        erase(path);
        fixture.advanceClock(Duration.ofSeconds(31));
        assertThat(erase(path).statusCode()).isEqualTo(204);
    }

    private HttpResponse<String> correct(String path, String message) {
        return fixture.http("POST", path + "/resend", message.replace("UNDECIDED", "right"));
    }

    private String field(String path, String name) {
        return StubService.json(fixture.http("GET", path, "").body()).path(name).asText();
    }

    private static void assertProblem(HttpResponse<String> response, int status, String code) {
        assertThat(response.statusCode()).as(response.body()).isEqualTo(status);
        assertThat(StubService.json(response.body()).path("code").asText()).isEqualTo(code);
    }

    private static void until(Callable<Boolean> condition) {
        GatewayFixture.await().atMost(GatewayFixture.TIMEOUT).until(condition);
    }
}
