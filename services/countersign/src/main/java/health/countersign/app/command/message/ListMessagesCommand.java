package health.countersign.app.command.message;

import static java.nio.charset.StandardCharsets.UTF_8;

import health.countersign.app.command.card.MessageWarnings;
import health.countersign.app.command.option.ConsortiumStatusFormatter;
import health.countersign.app.console.CommandFailure;
import health.countersign.app.console.Console;
import health.countersign.app.console.ExitCode;
import health.countersign.client.Response;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.net.URLEncoder;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code countersign messages list}: prints the messages of a gateway, oldest first. */
@Command(
        name = "list",
        description = {
            "Lists the waiting, refused and rejected messages with their reasons, oldest first.",
            "With --url, give the address of the gateway."
        },
        footer = {
            "  countersign messages list",
            "  countersign messages list --attention",
            "  countersign messages list --as billing-office --state refused",
            "  countersign messages list --number 'https://hospital.example/mrn|4711'"
        },
        exitCodeList = {
            "0:Success.",
            "1:The gateway rejected the request.",
            "2:Invalid usage.",
            "3:Cannot reach the gateway."
        })
final class ListMessagesCommand extends MessageCommandBase {
    @Option(
            names = "--state",
            paramLabel = "STATES",
            description = "List these states instead, separated by commas: queued, waiting, refused, rejected,"
                    + " delivered, discarded.")
    private String states;

    @Option(
            names = "--number",
            paramLabel = "NUMBER",
            description = "List the messages in any state that have this control ID, claim number, member ID or"
                    + " patient identifier (SYSTEM|VALUE, or only VALUE).")
    private String number;

    @Option(
            names = "--attention",
            description = "List the delivered messages whose warnings need attention and have not been reviewed.")
    private boolean attention;

    @Override
    protected int run(Console console) {
        String filter = filter();
        long listed = 0;
        long after = 0;
        Response page;
        do {
            String path = PATH + "?after=" + after + filter;
            page = call(api -> api.get(path));
            for (JsonObject message :
                    ConsortiumStatusFormatter.objects(page.json().getJsonArray("messages"))) {
                printSummary(console, message);
                after = message.getLong("place");
                listed++;
            }
        } while (page.header("link").isPresent());
        console.line("messages: %,d".formatted(listed));
        if (page.json().containsKey("incomplete")) {
            console.line("incomplete: " + page.json().getString("incomplete"));
        }
        long unreviewed = page.json().getLong("unreviewed", 0L);
        if (unreviewed > 0 && !attention) {
            console.line("delivered, but awaiting a review: %,d (list them with --attention)".formatted(unreviewed));
        }
        return ExitCode.OK;
    }

    private String filter() {
        if (states != null && number != null) {
            throw CommandFailure.usage("use either --state or --number, not both");
        }
        if (attention && (states != null || number != null)) {
            throw CommandFailure.usage("--attention cannot be combined with --state or --number");
        }
        if (attention) {
            return "&attention=true";
        }
        if (number != null) {
            return "&number=" + URLEncoder.encode(number, UTF_8);
        }
        return states == null ? "&erased=false" : "&state=" + URLEncoder.encode(states, UTF_8);
    }

    private static void printSummary(Console console, JsonObject message) {
        console.line("%s  %-9s  %s  %s  %s"
                .formatted(
                        message.getString("id"),
                        message.getString("state"),
                        message.getString("received"),
                        message.getString("type", message.getString("format")),
                        ConsortiumStatusFormatter.names(message.getJsonArray("numbers", new JsonArray())))
                .strip());
        if (message.getBoolean("erased")) {
            console.line("  erased");
        }
        String reason = message.getString("reason", message.getString("withheld", ""));
        if (!reason.isEmpty()) {
            console.line("  " + reason);
        }
        MessageWarnings.of(message).attention().forEach(warning -> console.line("  attention: " + warning));
        if (message.containsKey("heldBackBy")) {
            console.line("  waits for " + message.getString("heldBackBy"));
        }
    }
}
