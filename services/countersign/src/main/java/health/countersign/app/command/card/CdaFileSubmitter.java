package health.countersign.app.command.card;

import health.countersign.app.command.option.CallerOptions;
import health.countersign.app.command.option.ConsortiumStatusFormatter;
import health.countersign.app.console.CommandFailure;
import health.countersign.app.console.Console;
import health.countersign.app.console.ExitCode;
import health.countersign.app.console.StallMonitor;
import health.countersign.app.records.FileFormat;
import health.countersign.app.records.FileFormatDetector;
import health.countersign.client.Response;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Sends CDA documents to the organization's gateway, and prints what was mapped and left out.
 *
 * @param timeout the maximum wait for the delivery of each document; zero to wait only for its acceptance
 * @param newRegistration whether the documents may contain data that was erased earlier
 */
record CdaFileSubmitter(Console console, CallerOptions caller, Duration timeout, boolean newRegistration) {
    /** Returns whether the file's root element is {@code ClinicalDocument}. */
    static boolean isCda(Path file) {
        try {
            return Files.isRegularFile(file) && FileFormatDetector.detect(file).equals(FileFormat.CDA);
        } catch (IOException unreadable) {
            return false;
        }
    }

    /** Sends the files and returns the exit code. */
    int send(List<Path> files) {
        GatewayConnection gateway = GatewayConnection.of(caller, caller::organization, "CDA documents");
        return new FileSequenceSubmitter(console)
                .send(files, "the gateway at " + gateway.address(), (file, wait) -> send(gateway, file, wait));
    }

    private int send(GatewayConnection gateway, Path file, StallMonitor.Wait wait) {
        Buffer document = GatewayConnection.read(file, "export a smaller document");
        String path = "/v1/documents" + (newRegistration ? "?registration=new" : "");
        Response reply = gateway.sendFile(
                client -> client.post(path, document, Map.of("content-type", "application/xml")),
                timeout,
                accepted -> false);
        if (reply.status() == 404) {
            throw CommandFailure.usage(
                    gateway.address() + " does not accept CDA documents; --url must be the address of a gateway");
        }
        console.line(file.toString());
        if (!reply.isSuccess()) {
            print("rejected", reply.problem().toString());
            return ExitCode.NO;
        }
        JsonObject report = reply.json();
        printMapping(report);
        JsonObject status =
                timeout.isZero() ? report : gateway.awaitDelivery(report.getString("message"), timeout, wait);
        MessageWarnings warnings = MessageWarnings.of(report, status);
        warnings.routine().forEach(warning -> print("warning", warning));
        warnings.attention().forEach(warning -> print("attention", warning));
        String state = status.getString("state");
        print("state", state);
        Optional.ofNullable(status.getString("reason"))
                .filter(reason -> !reason.isEmpty())
                .ifPresent(reason -> print("reason", reason));
        Optional.ofNullable(status.getString("heldBackBy")).ifPresent(earlier -> print("waits for", earlier));
        if (GatewayConnection.isPending(status)) {
            return timeout.isZero() ? ExitCode.OK : ExitCode.NOT_YET;
        }
        return state.equals("delivered") ? ExitCode.OK : ExitCode.NO;
    }

    private void printMapping(JsonObject report) {
        print("message", report.getString("message"));
        report.getJsonObject("mapped", new JsonObject())
                .forEach(kind -> print("mapped", kind.getKey() + ": " + kind.getValue()));
        for (JsonObject entry : ConsortiumStatusFormatter.objects(report.getJsonArray("leftOut", new JsonArray()))) {
            print(
                    "left out",
                    "%s at %s: %s"
                            .formatted(
                                    entry.getString("kind"), entry.getString("location"), entry.getString("reason")));
        }
    }

    private void print(String label, String value) {
        console.line("  %-10s %s".formatted(label, value));
    }
}
