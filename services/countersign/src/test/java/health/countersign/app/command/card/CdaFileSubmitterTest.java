package health.countersign.app.command.card;

import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.app.console.ExitCode;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs {@code countersign submit} with CDA documents against a scripted gateway. */
class CdaFileSubmitterTest {
    private static final String DOCUMENT = """
            <?xml version="1.0"?>
            <?xml-stylesheet type="text/xsl" href="cda.xsl"?>
            <!-- Exported for Müller; not <html> -->
            <v3:ClinicalDocument xmlns:v3="urn:hl7-org:v3"/>
            """;
    private static final String ACCEPTED = "{'message':'m1','state':'queued','mapped':{'allergies':2},'leftOut':"
            + "[{'kind':'problems','location':'line 9','reason':'It has no code.'}],'warnings':['No time zone.']}";

    @AutoClose
    private final ScriptedServer gateway = new ScriptedServer();

    @TempDir
    private Path directory;

    private Path letter;

    @BeforeEach
    void writeLetter() throws IOException {
        letter = Files.writeString(directory.resolve("letter.xml"), DOCUMENT);
    }

    @ParameterizedTest
    @CsvSource({
        "UTF-8, false",
        "UTF-8, true",
        "windows-1252, false",
        "UTF-16LE, true",
        "UTF-16LE, false",
        "UTF-16BE, true",
        "UTF-16BE, false",
        "UTF-32BE, true"
    })
    void recognizesDocumentInAnyEncoding(String charset, boolean byteOrderMark) throws IOException {
        Files.writeString(letter, (byteOrderMark ? "\ufeff" : "") + DOCUMENT, Charset.forName(charset));

        assertThat(CdaFileSubmitter.isCda(letter)).isTrue();
    }

    @Test
    void sendsUnchangedBytesAndPollsUntilDelivered() throws IOException {
        gateway.reply(200, ACCEPTED).reply(200, "{'state':'waiting'}").reply(200, "{'state':'delivered'}");

        gateway.submit(letter)
                .is(ExitCode.OK, "allergies: 2", "problems at line 9: It has no code.", "No time zone.", "delivered");

        assertThat(gateway.requests())
                .extracting(ScriptedServer.Request::target)
                .containsExactly("POST /v1/documents", "GET /v1/messages/m1", "GET /v1/messages/m1");
        assertThat(gateway.requests().get(0).body().getBytes()).isEqualTo(Files.readAllBytes(letter));
    }

    @Test
    void continuesAfterUnreadableDocumentAndReportsRefusal() {
        gateway.reply(422, "{'code':'document-unreadable','detail':'It names no patient.'}");
        gateway.reply(200, ACCEPTED).reply(200, "{'state':'refused','reason':'Another person.'}");

        gateway.submit(letter, letter).is(ExitCode.NO, "It names no patient.", "refused", "Another person.");
    }

    @Test
    void pendingDocumentIsSuccessOnlyWithoutWaiting() {
        gateway.reply(200, ACCEPTED);
        gateway.submit(letter, "--no-wait").is(ExitCode.OK, "queued");

        gateway.reply(200, ACCEPTED).reply(200, "{'state':'queued','heldBackBy':'m0'}");
        gateway.submit(letter, "--wait", 1).is(ExitCode.NOT_YET, "waits for", "m0");
    }

    @Test
    void rejectsWrongAddressAndOptionsThatDoNotApply() {
        gateway.reply(404, "{}");

        gateway.submit(letter).is(ExitCode.USAGE, "must be the address of a gateway");
        gateway.submit(letter, "--reason", "x").is(ExitCode.USAGE, "cannot be used with CDA documents");
        gateway.submit(letter, "--patient", "p1").is(ExitCode.USAGE, "submit it without --patient");
    }

    @Test
    void sendsClaimsBeforeDocuments() throws IOException {
        Path claims = Files.writeString(directory.resolve("claims.837"), "ISA*00*");
        gateway.reply(200, "{'problems':[],'claims':[{'number':'C1','state':'waiting'}]}");
        gateway.reply(200, ACCEPTED).reply(200, "{'state':'delivered'}");

        gateway.submit(letter, claims).is(ExitCode.NOT_YET, "claim C1", "delivered");
    }

    @Test
    void declaresNewRegistrationAndPrintsWarningsOfTheDelivery() {
        gateway.reply(200, ACCEPTED).reply(200, "{'state':'delivered','warnings':['An entry was kept.']}");

        gateway.submit(letter, "--new-registration").is(ExitCode.OK, "No time zone.", "An entry was kept.");

        assertThat(gateway.requests().get(0).target()).isEqualTo("POST /v1/documents?registration=new");
    }
}
