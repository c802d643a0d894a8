package health.countersign.app.command.card;

import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.app.console.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs {@code countersign messages} against a scripted gateway. */
class MessagesCommandTest {
    private static final String REFUSED = "{'id':'m1','place':7,'format':'lab','state':'refused','erased':false,"
            + "'received':'2026-03-09T08:00:00Z','type':'ORU^R01','numbers':['R1'],'reason':'Another person.'}";

    @AutoClose
    private final ScriptedServer gateway = new ScriptedServer();

    @TempDir
    private Path directory;

    @Test
    void listsReasonsAndEncodesTheFilter() {
        gateway.reply(200, "{'messages':[" + REFUSED + "]}");

        gateway.run("messages list", "--number", "urn:a|1").is(ExitCode.OK, "m1", "Another person.", "messages: 1");

        assertThat(gateway.requests().get(0).target()).isEqualTo("GET /v1/messages?after=0&number=urn%3Aa%7C1");
        gateway.run("messages list", "--number", "1", "--state", "queued").is(ExitCode.USAGE, "not both");
    }

    @Test
    void printsSegmentsAsLinesButSavesExactBytesAndNeverOverwrites() {
        Path file = directory.resolve("message.hl7");
        for (int request = 0; request < 3; request++) {
            gateway.reply(200, REFUSED).reply(200, "MSH|a\rPID|b\r");
        }

        assertThat(gateway.run("messages show", "m1").ok().lines()).contains("MSH|a", "PID|b");
        gateway.run("messages show", "m1", "--save", file).ok();
        gateway.run("messages show", "m1", "--save", file).is(ExitCode.USAGE, "already exists");

        assertThat(file).hasContent("MSH|a\rPID|b\r");
    }

    @Test
    void separatesWarningsThatNeedAttentionAndMarksThemAsReviewed() {
        String message = "{'id':'m2','place':8,'format':'cda','state':'delivered','erased':false,'needsReview':true,"
                + "'warnings':['An id was ignored.','A reaction was lost.'],'attention':['A reaction was lost.']}";
        gateway.reply(200, "{'messages':[" + message + "],'unreviewed':1}");
        gateway.reply(200, message).reply(200, "<x/>").reply(204, "").reply(200, "{'messages':[],'unreviewed':2}");

        assertThat(gateway.run("messages list", "--attention").ok().lines())
                .contains("  attention: A reaction was lost.")
                .noneMatch(line -> line.contains("ignored"));
        assertThat(gateway.run("messages show", "m2").ok().lines())
                .containsSubsequence("attention  A reaction was lost.", "warning    An id was ignored.")
                .doesNotContain("warning    A reaction was lost.");
        gateway.run("messages review", "m2").is(ExitCode.OK, "reviewed");
        gateway.run("messages list").is(ExitCode.OK, "awaiting a review: 2");

        assertThat(gateway.requests().get(0).target()).endsWith("&attention=true");
        assertThat(gateway.requests().get(3).target()).isEqualTo("POST /v1/messages/m2/review");
    }

    @Test
    void assignsADocumentAndWaitsForItsDelivery() {
        gateway.reply(409, "{'code':'patient-differs','detail':'The birth dates differ.'}");
        gateway.reply(202, "{'id':'m2','state':'queued'}").reply(200, "{'id':'m2','state':'delivered'}");

        gateway.run("messages assign", "m2", "p1").is(ExitCode.NO, "The birth dates differ.");
        gateway.run("messages assign", "m2", "Patient/p1", "--confirm").is(ExitCode.OK, "delivered");

        assertThat(gateway.requests().get(1).target()).isEqualTo("POST /v1/messages/m2/assign?patient=p1&confirm=true");
    }

    @Test
    void exitCodeOfResendGivesTheOutcome() throws IOException {
        Path file = Files.write(directory.resolve("message.hl7"), new byte[] {'M', (byte) 0xfc, '\r'});
        gateway.reply(202, "{'state':'queued'}").reply(200, REFUSED);
        gateway.run("messages resend", "m1", file).is(ExitCode.NO, "Another person.");
        assertThat(gateway.requests().get(0).body().getBytes()).isEqualTo(Files.readAllBytes(file));

        gateway.reply(202, "{'state':'queued'}").reply(200, "{'state':'delivered'}");
        gateway.run("messages resend", "m1").is(ExitCode.OK, "delivered");

        gateway.reply(202, "{'state':'queued'}").reply(200, "{'state':'queued','heldBackBy':'m0'}");
        gateway.run("messages resend", "m1", "--wait", 1).is(ExitCode.NOT_YET, "m0");
    }

    @Test
    void explainsInvalidInputAndErrors() throws IOException {
        gateway.run("messages resend", "m1", Files.createFile(directory.resolve("empty")))
                .is(ExitCode.USAGE, "is empty");
        gateway.run("messages discard", "m1/content").is(ExitCode.USAGE, "is not a message ID");
        assertThat(gateway.requests()).isEmpty();

        gateway.reply(404, "{}").reply(409, "{'code':'withdrawal-too-late','detail':'It was committed.'}");
        gateway.run("messages discard", "m1").is(ExitCode.NO, "check the message ID");
        gateway.run("messages discard", "m1").is(ExitCode.NO, "It was committed.");
    }
}
