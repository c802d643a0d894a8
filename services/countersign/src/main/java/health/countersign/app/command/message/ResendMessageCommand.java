package health.countersign.app.command.message;

import health.countersign.app.command.card.GatewayConnection;
import health.countersign.app.console.CommandFailure;
import health.countersign.app.console.Console;
import health.countersign.client.Response;
import io.vertx.core.buffer.Buffer;
import java.nio.file.Path;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code countersign messages resend}: queues a message again, optionally corrected, and waits for the outcome. */
@Command(
        name = "resend",
        description = {
            "Resends a message, corrected or unchanged, and waits for the outcome.",
            "The message keeps its position among the patient's messages. A correction first withdraws the"
                    + " message's undecided changes."
        },
        footer = {"  countersign messages resend 3f9a… message.hl7", "  countersign messages resend 3f9a…"},
        exitCodeList = {
            "0:The message was delivered or, with --no-wait, queued.",
            "1:The message was refused again, or the gateway rejected the request.",
            "2:Invalid usage.",
            "3:Cannot reach the gateway.",
            "4:The message is still waiting (see --wait)."
        })
final class ResendMessageCommand extends QueueingCommandBase {
    @Parameters(index = "0", paramLabel = "MESSAGE", description = ID_DESCRIPTION)
    private String id;

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "FILE",
            description = "File with the corrected message. Default: the stored message.")
    private Path file;

    @Override
    protected int run(Console console) {
        String path = path(id) + "/resend";
        Buffer correction = correction();
        Response queued = call(api -> api.post(path, correction, Map.of("content-type", "application/octet-stream")));
        printCommitted(console, queued);
        return awaitOutcome(console, id, queued);
    }

    /** Rejects an empty file, because the gateway would resend the stored message instead. */
    private Buffer correction() {
        if (file == null) {
            return Buffer.buffer();
        }
        Buffer content = GatewayConnection.read(file, "a correction must contain only one message");
        if (content.length() == 0) {
            throw CommandFailure.usage(file + " is empty; omit the file to resend the message unchanged");
        }
        return content;
    }
}
