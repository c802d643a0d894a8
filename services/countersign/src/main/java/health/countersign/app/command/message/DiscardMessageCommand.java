package health.countersign.app.command.message;

import health.countersign.app.console.Console;
import health.countersign.app.console.ExitCode;
import health.countersign.client.Response;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code countersign messages discard}: withdraws a message's undecided changes and erases the message. */
@Command(
        name = "discard",
        description = {
            "Erases a message from the gateway, and withdraws its undecided changes.",
            "This cannot be undone. Data that is already committed remains on the card."
        },
        footer = "  countersign messages discard 3f9a…",
        exitCodeList = {
            "0:The message was erased.",
            "1:The message was not erased. The reason is printed.",
            "2:Invalid usage.",
            "3:Cannot reach the gateway."
        })
final class DiscardMessageCommand extends MessageCommandBase {
    @Parameters(paramLabel = "MESSAGE", description = ID_DESCRIPTION)
    private String id;

    @Override
    protected int run(Console console) {
        String path = path(id);
        printCommitted(console, call(api -> api.delete(path)));
        print(console, "erased", id);
        Response status = gateway().send((vertx, api) -> api.get(path));
        if (status.isSuccess() && status.json().getString("state").equals("delivered")) {
            print(console, "warning", "The message had already been delivered. Its data remains on the card.");
        }
        return ExitCode.OK;
    }
}
