package health.countersign.app.command;

import health.countersign.app.command.option.ConsortiumApiClient;
import health.countersign.app.command.option.ConsortiumStatusFormatter;
import health.countersign.app.command.option.ServiceCommand;
import health.countersign.app.console.Console;
import health.countersign.app.console.ExitCode;
import health.countersign.app.console.PrettyJson;
import health.countersign.client.Response;
import health.countersign.platform.operations.SecurityCheck;
import io.vertx.core.json.Json;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code countersign status}: shows unresponsive organizations, pending changes and certificate expiry dates. */
@Command(
        name = "status",
        description = "Shows unresponsive organizations, pending changes and certificate expiration dates.",
        footer = {
            "  countersign status --dir data",
            "  countersign status --as clinic --json",
            "  countersign status --security --backups /var/backups/countersign"
        },
        exitCodeList = {
            "0:Nothing needs attention.",
            "1:An organization is unresponsive, data is missing, the service reports an outage, a certificate expires"
                    + " within 30 days, or the service rejected the request. With --security, a check is unsafe or"
                    + " unknown.",
            "2:Invalid usage.",
            "3:Cannot reach the service."
        })
public final class StatusCommand extends ServiceCommand {
    @Option(names = "--json", description = "Print the service's response, or the security checks, as JSON.")
    private boolean json;

    @Mixin
    private SecurityStatusOptions security;

    @Override
    protected int run(Console console) {
        security.validate();
        return security.isRequested() ? showSecurity(console) : showActivity(console);
    }

    private int showSecurity(Console console) {
        List<SecurityCheck> checks = security.runChecks(caller);
        if (json) {
            console.line(PrettyJson.of(
                    Json.encodeToBuffer(Map.of("security", checks)).getBytes()));
        } else {
            checks.forEach(each -> console.line("%-8s %-13s %s".formatted(each.result(), each.check(), each.detail())));
        }
        return checks.stream().allMatch(SecurityCheck::passed) ? ExitCode.OK : ExitCode.NO;
    }

    private int showActivity(Console console) {
        Response status = new ConsortiumApiClient(caller).statusWithOutages();
        ConsortiumStatusFormatter formatter = new ConsortiumStatusFormatter(status.json());
        if (json) {
            console.line(PrettyJson.of(status.body().getBytes()));
        } else {
            console.line("Activity of organizations, as seen by %s"
                    .formatted(status.json().getString("organization")));
            formatter.activity().forEach(console::line);
            console.line("Waiting");
            formatter.waiting().forEach(console::line);
            console.line("Certificates of this service");
            formatter.certificates().forEach(console::line);
            formatter.missingData().ifPresent(missing -> {
                console.line("Missing data");
                console.line(missing);
            });
            if (!formatter.outages().isEmpty()) {
                console.line("Outages");
                formatter.outages().forEach(console::line);
            }
        }
        return formatter.needsAttention() ? ExitCode.NO : ExitCode.OK;
    }
}
