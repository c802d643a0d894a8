package health.countersign.app.command.card;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.app.console.ExitCode;
import health.countersign.fhir.StructureValidator;
import health.countersign.rules.resource.FhirJsonCodec;
import health.countersign.store.content.AttachmentReference;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs {@code countersign submit --patient} against a scripted FHIR server. */
class PatientFileSubmitterTest {
    private static final String NO_MATCH = "{'resourceType':'Bundle'}";
    private static final String CREATED =
            "{'entry':[{'response':{'status':'201 Created','location':'DocumentReference/d1/_history/c1'}}]}";
    private static final String PENDING =
            "{'entry':[{'response':{'status':'202 Accepted','location':'/v1/proposals/c1'}}]}";

    @AutoClose
    private final ScriptedServer server = new ScriptedServer();

    @TempDir
    private Path directory;

    private Path scan;

    @BeforeEach
    void writeScan() throws IOException {
        scan = write("scan.bin", "%PDF-1.4\n\377\376\0");
    }

    private Path write(String name, String content) throws IOException {
        return Files.writeString(directory.resolve(name), content, ISO_8859_1);
    }

    private static String patients(String... ids) {
        return Stream.of(ids)
                .map(id -> "{'resource':{'resourceType':'Patient','id':'" + id + "'}}")
                .collect(Collectors.joining(",", "{'entry':[", "]}"));
    }

    private static String stored(String status) {
        return "{'entry':[{'resource':{'resourceType':'DocumentReference','id':'d1','status':'" + status + "'}}]}";
    }

    private JsonNode sentResource(int request) {
        return FhirJsonCodec.read(server.requests().get(request).body().getBytes())
                .at("/entry/0/resource");
    }

    @Test
    void filesUnchangedBytesAndRepeatsRequestUntilCommitted() throws IOException {
        server.reply(200, patients("p1"))
                .reply(200, NO_MATCH)
                .reply(200, PENDING)
                .reply(200, CREATED);

        server.submit(scan, "--patient", "urn:mrn|47,11").is(ExitCode.OK, "committed", "DocumentReference/d1");

        assertThat(server.requests().get(0).target()).endsWith("identifier=urn%3Amrn%7C47%5C%2C11");
        assertThat(server.requests().get(3)).isEqualTo(server.requests().get(2));
        JsonNode resource = sentResource(2);
        assertThat(StructureValidator.r4().check(resource)).isEmpty();
        assertThat(resource.at("/subject/reference").asText()).isEqualTo("Patient/p1");
        JsonNode attachment = resource.at("/content/0/attachment");
        assertThat(attachment.path("contentType").asText()).isEqualTo("application/pdf");
        assertThat(Base64.getDecoder().decode(attachment.path("data").asText())).isEqualTo(Files.readAllBytes(scan));
    }

    @Test
    void uploadsLargeFileAsBinary() throws IOException {
        Path large = write("large.pdf", "%PDF-" + "\377".repeat(300_000));
        server.reply(200, patients("p1"))
                .reply(200, NO_MATCH)
                .reply(201, "{'id':'b1'}")
                .reply(200, CREATED);

        server.submit(large, "--patient", "Patient/p1").is(ExitCode.OK, "committed");

        assertThat(server.requests().get(2).contentType()).isEqualTo("application/pdf");
        assertThat(server.requests().get(2).body().getBytes()).isEqualTo(Files.readAllBytes(large));
        assertThat(sentResource(3).at("/content/0/attachment/url").asText()).isEqualTo("Binary/b1");
    }

    @Test
    void writesNothingIfFileWasFiledBefore() {
        server.reply(200, patients("p1")).reply(200, stored("current"));
        server.submit(scan, "--patient", "p1").is(ExitCode.OK, "already there");

        server.reply(200, patients("p1")).reply(200, stored("entered-in-error"));
        server.submit(scan, "--patient", "p1").is(ExitCode.NO, "marked as entered in error");

        assertThat(server.requests()).allMatch(request -> request.target().startsWith("GET"));
    }

    @Test
    void acceptsSeveralPatientsOfOnePersonAndReportsPendingChange() {
        server.reply(200, patients("p2", "p1")).reply(200, patients("p1", "p2", "p3"));
        server.reply(200, NO_MATCH).reply(200, PENDING);

        server.submit(scan, "--patient", "urn:mrn|1", "--wait", 0).is(ExitCode.NOT_YET, "patient p1", "change c1");
    }

    @Test
    void failsUnlessExactlyOnePersonMatches() {
        server.reply(200, NO_MATCH);
        server.submit(scan, "--patient", "urn:mrn|1").is(ExitCode.NO, "no patient");

        server.reply(200, patients("p1", "p2")).reply(200, patients("p1"));
        server.submit(scan, "--patient", "urn:mrn|1").is(ExitCode.NO, "different people", "p1, p2");

        String warning = "{'resource':{'resourceType':'OperationOutcome','issue':[{'details':{'coding':"
                + "[{'code':'link-contradictory'}]}}]}}";
        server.reply(200, patients("p1", "p2")).reply(200, patients("p1", "p2").replace("[", "[" + warning + ","));
        server.submit(scan, "--patient", "urn:mrn|1").is(ExitCode.NO, "different people");

        assertThat(server.requests()).allMatch(request -> request.target().startsWith("GET /fhir/Patient"));
    }

    @Test
    void printsDiagnosticsOfRejectedRequest() {
        server.reply(403, "{'issue':[{'diagnostics':'No scope.','details':{'coding':[{'code':'forbidden'}]}}]}");

        server.submit(scan, "--patient", "p1").is(ExitCode.NO, "403 forbidden: No scope.");
    }

    @Test
    void listsFilesThatFailureLeftUnsent() throws IOException {
        Path later = write("later.pdf", "%PDF-1.4");
        server.reply(200, patients("p1")).reply(403, "{'issue':[{'diagnostics':'No scope.'}]}");

        server.submit(scan, later, "--patient", "p1").is(ExitCode.NO, "stopped at " + scan, "not sent: " + later);
    }

    @Test
    void rejectsInvalidInputBeforeAnyRequest() throws IOException {
        Path fhir = write("p.json", "{\"resourceType\":\"Patient\"}");
        Path huge = directory.resolve("huge");
        try (RandomAccessFile file = new RandomAccessFile(huge.toFile(), "rw")) {
            file.setLength(AttachmentReference.MAX_BYTES + 1L);
        }

        server.submit(scan, fhir, "--patient", "p1").is(ExitCode.USAGE, "submit it without --patient");
        server.submit(huge, "--patient", "p1").is(ExitCode.USAGE, "exceeds the limit of 100 MiB");
        server.submit(write("empty", ""), "--patient", "p1").is(ExitCode.USAGE, "is empty");
        server.submit(directory.resolve("missing"), "--patient", "p1").is(ExitCode.USAGE, "cannot read the file");
        server.submit(directory, "--patient", "p1").is(ExitCode.USAGE, "is not a file");
        server.submit(scan, "--patient", "|4711").is(ExitCode.USAGE, "an identifier with its system");
        server.submit(scan, "--patient", "p1", "--no-wait").is(ExitCode.USAGE, "cannot be used with --patient");

        assertThat(server.requests()).isEmpty();
    }

    @Test
    void errorWithoutPatientNamesFormatAndOption() throws IOException {
        Path image = write("ct", "\0".repeat(128) + "DICM\2\0\377\376\375");

        assertThat(server.submit(image)
                        .is(ExitCode.USAGE, "DICOM file (application/dicom)", "--patient")
                        .text())
                .doesNotContain("UTF-8");
        server.submit(write("ascii.dcm", "\0".repeat(128) + "DICM\2\0")).is(ExitCode.USAGE, "DICOM file", "--patient");
        server.submit(write("steps.json", "{\"steps\":1}")).is(ExitCode.USAGE, "resourceType is missing", "--patient");
    }
}
