package health.countersign.app.command.card;

import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.app.command.CommandResult;
import health.countersign.app.console.ExitCode;
import health.countersign.processes.FreePortAllocator;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs {@code countersign submit} against a gateway that is slow or unavailable. */
class GatewayConnectionTest {
    private static final String CLAIMS = "ISA*00*";
    private static final String DOCUMENT = "<ClinicalDocument xmlns='urn:hl7-org:v3'/>";
    private static final String TIMED_OUT = "{'code':'timeout','detail':'It may have taken effect.','retryable':true}";
    private static final String UNAVAILABLE = "{'code':'unavailable','detail':'Try again.','retryable':true}";

    @AutoClose
    private final ScriptedServer gateway = new ScriptedServer();

    @TempDir
    private Path directory;

    @Test
    void resendsClaimsUntilTheyAreDelivered() throws IOException {
        gateway.reply(504, TIMED_OUT)
                .reply(200, "{'problems':[],'claims':[{'number':'C1','state':'queued'}]}")
                .reply(503, UNAVAILABLE)
                .reply(200, "{'problems':[],'claims':[{'number':'C1','state':'delivered'}]}");

        gateway.submit(file(CLAIMS)).is(ExitCode.OK, "claim C1  delivered");

        assertThat(gateway.requests())
                .hasSize(4)
                .allMatch(request -> request.body().toString().equals(CLAIMS));
    }

    @Test
    void resendsDocumentAfterTimeout() throws IOException {
        gateway.reply(504, TIMED_OUT)
                .reply(200, "{'message':'m1','state':'queued','mapped':{},'leftOut':[]}")
                .reply(200, "{'state':'delivered'}");

        gateway.submit(file(DOCUMENT)).is(ExitCode.OK, "delivered");
    }

    @ParameterizedTest
    @ValueSource(strings = {CLAIMS, DOCUMENT})
    void unconfirmedFileIsNotReportedAsRejected(String content) throws IOException {
        gateway.reply(504, TIMED_OUT);

        CommandResult result = gateway.submit(file(content), "--no-wait");

        result.is(ExitCode.UNREACHABLE, "safe to submit the files again", "It may have taken effect.");
        assertThat(result.text()).doesNotContain("rejected");
    }

    @ParameterizedTest
    @ValueSource(strings = {CLAIMS, DOCUMENT})
    void namesUnconfirmedFileAndUnsentFiles(String content) throws IOException {
        Path first = file(content);
        Path second = Files.writeString(directory.resolve("second"), content);
        Path document = Files.writeString(directory.resolve("document"), DOCUMENT);
        gateway.reply(504, TIMED_OUT);

        gateway.submit(first, second, document, "--no-wait")
                .is(ExitCode.UNREACHABLE, "stopped at " + first, "not sent: " + second, "not sent: " + document);

        assertThat(gateway.requests()).hasSize(1);
    }

    @Test
    @Timeout(value = 2, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void reportsConnectionFailureInsteadOfWaiting() throws IOException {
        String url = "http://127.0.0.1:" + FreePortAllocator.take(1).get(0);

        CommandResult.run("submit", file(CLAIMS).toString(), "--url", url, "--token", "test", "--wait", "86400")
                .is(ExitCode.UNREACHABLE, "cannot reach " + url);
    }

    private Path file(String content) throws IOException {
        return Files.writeString(directory.resolve("input"), content);
    }
}
