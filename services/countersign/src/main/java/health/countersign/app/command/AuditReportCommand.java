package health.countersign.app.command;

import health.countersign.app.command.option.ServiceCommand;
import health.countersign.app.console.Console;
import health.countersign.app.console.ExitCode;
import health.countersign.client.Response;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Instant;

/** Base class for the commands that print all pages of a report on the audit log. */
abstract class AuditReportCommand extends ServiceCommand {
    private static final int PAGE_SIZE = 999;

    private final String route;
    private final String subject;

    /** @param subject the plural noun phrase for the report's entries */
    AuditReportCommand(String route, String subject) {
        this.route = route;
        this.subject = subject;
    }

    @Override
    protected int run(Console console) {
        long last = 0;
        long listed = 0;
        JsonArray page;
        do {
            String path = "%s?limit=%d&after=%d".formatted(route, PAGE_SIZE, last);
            Response reply = caller.call(api -> api.get(path));
            page = reply.json().getJsonArray("reads");
            for (Object each : page) {
                JsonObject read = (JsonObject) each;
                console.line(line(read));
                last = read.getLong("number");
            }
            listed += page.size();
        } while (page.size() == PAGE_SIZE);
        console.line("%,d %s".formatted(listed, subject));
        return ExitCode.OK;
    }

    private static String line(JsonObject read) {
        return "%s  %s (%s)  card %s  %s  %s"
                .formatted(
                        Instant.ofEpochMilli(read.getLong("at")),
                        read.getString("organization"),
                        read.getString("subject"),
                        read.getString("card"),
                        read.getString("what"),
                        read.getString("reason", ""))
                .stripTrailing();
    }
}
