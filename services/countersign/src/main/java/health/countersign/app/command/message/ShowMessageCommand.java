package health.countersign.app.command.message;

import health.countersign.app.command.option.ConsortiumStatusFormatter;
import health.countersign.app.console.CommandFailure;
import health.countersign.app.console.Console;
import health.countersign.app.console.ExitCode;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code countersign messages show}: prints the status of a message, and prints or saves its content. */
@Command(
        name = "show",
        description = {
            "Shows the status and the text of a message, or saves the message for correction.",
            "The text is shown as UTF-8. A saved file has the exact bytes. The read is recorded in the audit log."
        },
        footer = {"  countersign messages show 3f9a…", "  countersign messages show 3f9a… --save message.hl7"},
        exitCodeList = {
            "0:Success.",
            "1:The message does not exist, or the gateway rejected the request.",
            "2:Invalid usage, or cannot write the file.",
            "3:Cannot reach the gateway."
        })
final class ShowMessageCommand extends MessageCommandBase {
    @Parameters(paramLabel = "MESSAGE", description = ID_DESCRIPTION)
    private String id;

    @Option(names = "--save", paramLabel = "FILE", description = "Save the message to this new file instead.")
    private Path file;

    @Option(names = "--original", description = "Use the message as it was before any correction.")
    private boolean original;

    @Override
    protected int run(Console console) {
        String path = path(id);
        JsonObject report = call(api -> api.get(path)).json();
        printReport(console, report);
        for (JsonObject step : ConsortiumStatusFormatter.objects(report.getJsonArray("history", new JsonArray()))) {
            print(console, step.getString("action"), step.getString("at") + " by " + step.getString("by"));
        }
        if (report.getBoolean("erased") && file == null) {
            print(console, "content", "erased");
            return ExitCode.OK;
        }
        Buffer content = call(api -> api.get(path + "/content" + (original ? "?original=true" : "")))
                .body();
        if (file == null) {
            console.line("");
            content.toString().lines().forEach(console::line);
        } else {
            save(content);
            print(console, "saved", file.toString());
        }
        return ExitCode.OK;
    }

    /** Never overwrites a file, because it may hold a correction. */
    private void save(Buffer content) {
        try {
            Files.write(file, content.getBytes(), StandardOpenOption.CREATE_NEW);
        } catch (FileAlreadyExistsException exists) {
            throw CommandFailure.usage(file + " already exists; choose another file", exists);
        } catch (IOException unwritable) {
            throw CommandFailure.usage("cannot write the file " + file, unwritable);
        }
    }
}
