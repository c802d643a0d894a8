package health.countersign.app.command.message;

import health.countersign.app.command.card.GatewayConnection;
import health.countersign.app.command.card.MessageWarnings;
import health.countersign.app.command.option.CallerOptions;
import health.countersign.app.command.option.ServiceCommand;
import health.countersign.app.console.CommandFailure;
import health.countersign.app.console.Console;
import health.countersign.app.console.ExitCode;
import health.countersign.client.Response;
import health.countersign.client.RestClient;
import io.vertx.core.Future;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.function.Function;

/** Base class of the commands that call the message routes of a gateway. */
abstract class MessageCommandBase extends ServiceCommand {
    static final String PATH = "/v1/messages";
    static final String ID_DESCRIPTION = "ID of the message, as 'countersign messages list' prints it.";

    GatewayConnection gateway() {
        return GatewayConnection.of(caller, caller::organization, "Requests about messages");
    }

    /** Sends a request to the gateway. An error response fails the command. */
    Response call(Function<RestClient, Future<Response>> request) {
        GatewayConnection gateway = gateway();
        Response response = gateway.send((vertx, client) -> request.apply(client));
        if (response.status() == 404) {
            throw new CommandFailure(
                    ExitCode.NO,
                    "not found at %s; check the message ID and --as, and that --url is the address of a gateway"
                            .formatted(gateway.address()));
        }
        return CallerOptions.requireSuccess(response);
    }

    static String path(String id) {
        if (!id.matches("[A-Za-z0-9-]{1,64}")) {
            throw CommandFailure.usage("'" + id + "' is not a message ID; 'countersign messages list' prints the IDs");
        }
        return PATH + "/" + id;
    }

    /** Prints a message's status report, with one labeled line for each value. */
    static void printReport(Console console, JsonObject report) {
        for (String field : List.of("id", "format", "type", "state", "received", "reason", "withheld")) {
            print(console, field, report.getString(field, ""));
        }
        print(console, "waits for", report.getString("heldBackBy", ""));
        MessageWarnings warnings = MessageWarnings.of(report);
        warnings.attention().forEach(warning -> print(console, "attention", warning));
        print(console, "review", report.getBoolean("needsReview", false) ? "pending" : "");
        printAll(console, "number", report.getJsonArray("numbers", new JsonArray()));
        printAll(console, "patient", report.getJsonArray("patients", new JsonArray()));
        printAll(console, "entry", report.getJsonArray("entries", new JsonArray()));
        warnings.routine().forEach(warning -> print(console, "warning", warning));
    }

    /** Warns if the gateway reports that a part of a corrected or discarded message had already been committed. */
    static void printCommitted(Console console, Response response) {
        response.header("x-committed-changes")
                .ifPresent(count -> print(
                        console,
                        "warning",
                        "The message was partly applied. Committed changes that remain on the card: " + count));
    }

    private static void printAll(Console console, String label, JsonArray values) {
        values.forEach(value -> print(console, label, value.toString()));
    }

    static void print(Console console, String label, String value) {
        if (!value.isEmpty()) {
            console.line("%-10s %s".formatted(label, value));
        }
    }
}
