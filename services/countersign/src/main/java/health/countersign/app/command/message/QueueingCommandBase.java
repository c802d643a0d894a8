package health.countersign.app.command.message;

import health.countersign.app.command.card.GatewayConnection;
import health.countersign.app.console.Console;
import health.countersign.app.console.ExitCode;
import health.countersign.app.console.StallMonitor;
import health.countersign.client.Response;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import picocli.CommandLine.Option;

/** Base class of the commands that queue a message again, and wait for its delivery. */
abstract class QueueingCommandBase extends MessageCommandBase {
    @Option(
            names = "--wait",
            paramLabel = "SECONDS",
            defaultValue = "60",
            description = "Maximum time to wait for the delivery (default: ${DEFAULT-VALUE}).")
    private int seconds;

    @Option(names = "--no-wait", description = "Exit as soon as the gateway has queued the message.")
    private boolean noWait;

    /** Prints the status of a queued message once it is delivered or refused, and returns the exit code. */
    int awaitOutcome(Console console, String id, Response queued) {
        if (noWait) {
            printReport(console, queued.json());
            return ExitCode.OK;
        }
        JsonObject report;
        try (StallMonitor.Wait wait = console.stalls().waitFor("the gateway to deliver message " + id)) {
            report = gateway().awaitDelivery(id, Duration.ofSeconds(Math.max(1, seconds)), wait);
        }
        printReport(console, report);
        if (GatewayConnection.isPending(report)) {
            return ExitCode.NOT_YET;
        }
        return report.getString("state").equals("delivered") ? ExitCode.OK : ExitCode.NO;
    }
}
