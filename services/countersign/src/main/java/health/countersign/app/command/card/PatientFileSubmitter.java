package health.countersign.app.command.card;

import health.countersign.app.client.FutureAwaiter;
import health.countersign.app.command.option.CallerOptions;
import health.countersign.app.console.CommandFailure;
import health.countersign.app.console.Console;
import health.countersign.app.console.ExitCode;
import health.countersign.app.records.FileFormat;
import health.countersign.app.records.FileFormatDetector;
import health.countersign.app.submit.PatientDocument;
import health.countersign.app.submit.PatientDocumentClient;
import health.countersign.client.Retry;
import health.countersign.store.content.AttachmentReference;
import io.vertx.core.Future;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** Files documents of any format for one patient, and prints the outcome of each file. */
record PatientFileSubmitter(
        Console console, CallerOptions caller, Duration timeout, String reason, boolean newRegistration) {
    /**
     * Files the documents and returns the exit code. Nothing is sent unless all files and the patient are valid.
     *
     * @param patient a Patient id, or an identifier in the form {@code system|value}
     */
    int send(List<Path> files, String patient) {
        Function<PatientDocumentClient, Future<String>> lookup = lookup(patient);
        Map<Path, FileFormat> formats = new LinkedHashMap<>();
        files.forEach(file -> formats.put(file, check(file)));
        String id = call(lookup);
        console.line("patient " + id);
        return new FileSequenceSubmitter(console)
                .send(
                        List.copyOf(formats.keySet()),
                        caller.service().toString(),
                        (file, wait) -> send(file, formats.get(file), id));
    }

    private static Function<PatientDocumentClient, Future<String>> lookup(String patient) {
        String[] parts = patient.split("\\|", 2);
        if (parts.length == 2 && !parts[0].isBlank() && !parts[1].isBlank()) {
            return client -> client.findPatientByIdentifier(parts[0], parts[1]);
        }
        String id = patient.replaceFirst("^Patient/", "");
        if (!id.matches("[A-Za-z0-9.-]{1,64}")) {
            throw CommandFailure.usage("--patient must be the ID of a Patient, or an identifier with its system,"
                    + " such as 'https://hospital.example/mrn|4711'");
        }
        return client -> client.findPatientById(id);
    }

    /** Returns the format of a file, and fails the command if the file cannot be filed. */
    private static FileFormat check(Path file) {
        if (file.toString().equals("-") || (Files.exists(file) && !Files.isRegularFile(file))) {
            throw CommandFailure.usage(
                    file + " is not a file; with --patient, name each file instead of a folder or standard input");
        }
        try {
            long size = Files.size(file);
            if (size == 0) {
                throw CommandFailure.usage(file + " is empty");
            } else if (size > AttachmentReference.MAX_BYTES) {
                throw CommandFailure.usage("%s exceeds the limit of %d MiB for a document"
                        .formatted(file, AttachmentReference.MAX_BYTES / (1024 * 1024)));
            }
            FileFormat format = FileFormatDetector.detect(file);
            if (format.isImportable()) {
                throw CommandFailure.usage("%s contains %s, which names its own patients; submit it without --patient"
                        .formatted(file, format.description()));
            }
            return format;
        } catch (IOException unreadable) {
            throw CommandFailure.usage("cannot read the file " + file, unreadable);
        }
    }

    private int send(Path file, FileFormat format, String patient) {
        PatientDocument document;
        try {
            document = PatientDocument.of(patient, file.getFileName().toString(), format, Files.readAllBytes(file));
        } catch (IOException unreadable) {
            throw CommandFailure.usage("cannot read the file " + file, unreadable);
        }
        console.line(file + ": " + format.label());
        PatientDocumentClient.Outcome outcome = call(client -> client.file(document));
        return switch (outcome.state()) {
            case COMMITTED -> print("committed", outcome, ExitCode.OK);
            case EXISTING -> print("already there", outcome, ExitCode.OK);
            case UNDECIDED -> print("not decided yet", outcome, ExitCode.NOT_YET);
            case REFUSED, LEFT_OUT -> print("refused", outcome, ExitCode.NO);
        };
    }

    private int print(String state, PatientDocumentClient.Outcome outcome, int exitCode) {
        console.line("  %-16s %s".formatted(state, outcome.detail()));
        return exitCode;
    }

    private <T> T call(Function<PatientDocumentClient, Future<T>> request) {
        URI service = caller.service();
        String query = "?reason="
                + URLEncoder.encode(reason.isBlank() ? "filed a document" : reason, StandardCharsets.UTF_8)
                + (newRegistration ? "&registration=new" : "");
        return CallerOptions.callOrFail(
                service,
                () -> FutureAwaiter.run(vertx -> request.apply(new PatientDocumentClient(
                        CallerOptions.client(vertx, service, caller.token()), new Retry(vertx, timeout), query))));
    }
}
