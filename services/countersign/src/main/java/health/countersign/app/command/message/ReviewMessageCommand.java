package health.countersign.app.command.message;

import health.countersign.app.console.Console;
import health.countersign.app.console.ExitCode;
import io.vertx.core.buffer.Buffer;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code countersign messages review}: marks the warnings of a delivered message as reviewed. */
@Command(
        name = "review",
        description = {
            "Marks the warnings of a delivered message as reviewed.",
            "The message leaves 'messages list --attention', and its history names you as the reviewer."
        },
        footer = "  countersign messages review 3f9a…",
        exitCodeList = {
            "0:The review was recorded.",
            "1:The message does not await a review, or the gateway rejected the request.",
            "2:Invalid usage.",
            "3:Cannot reach the gateway."
        })
final class ReviewMessageCommand extends MessageCommandBase {
    @Parameters(paramLabel = "MESSAGE", description = ID_DESCRIPTION)
    private String id;

    @Override
    protected int run(Console console) {
        String path = path(id) + "/review";
        call(api -> api.post(path, Buffer.buffer(), Map.of()));
        print(console, "reviewed", id);
        return ExitCode.OK;
    }
}
