package health.countersign.app.command;

import health.countersign.app.command.option.ServiceCommand;
import health.countersign.app.console.CommandFailure;
import health.countersign.app.console.Console;
import health.countersign.app.console.ExitCode;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * {@code countersign reads emergencies}: lists and reviews the emergency access that an organization's users requested.
 */
@Command(
        name = "emergencies",
        description = "Lists the emergency access that this organization's users requested and nobody has reviewed."
                + " With a NUMBER, shows what was read in that emergency, or marks it as reviewed.",
        footer = {
            "  countersign reads emergencies --as clinic",
            "  countersign reads emergencies 17 --as clinic",
            "  countersign reads emergencies 17 --review 'ward confirmed' --as clinic"
        },
        exitCodeList = {
            "0:Success.",
            "1:The service rejected the request.",
            "2:Invalid usage.",
            "3:Cannot reach the service."
        })
public final class EmergencyReviewCommand extends ServiceCommand {

    private static final String PATH = "/v1/emergencies";
    private static final int PAGE_SIZE = 999;

    @Parameters(arity = "0..1", paramLabel = "NUMBER", description = "The number of an emergency in the list.")
    private Long number;

    @Option(names = "--all", description = "Also list the emergencies that have been reviewed.")
    private boolean all;

    @Option(names = "--review", paramLabel = "NOTE", description = "Mark the emergency as reviewed, with this note.")
    private String note;

    @Override
    protected int run(Console console) {
        if (number == null && note != null) {
            throw CommandFailure.usage("--review needs the NUMBER of an emergency");
        }
        if (number == null) {
            list(console);
        } else if (note == null) {
            show(console);
        } else {
            Buffer body = JsonObject.of("note", note).toBuffer();
            String path = "%s/%d/review".formatted(PATH, number);
            console.line(line(
                    caller.call(api -> api.post(path, body, Optional.empty())).json()));
        }
        return ExitCode.OK;
    }

    private void list(Console console) {
        long listed = 0;
        long after = 0;
        List<JsonObject> page;
        do {
            page = items(get("%s?pending=%s&limit=%d&after=%d".formatted(PATH, !all, PAGE_SIZE, after)), "emergencies");
            for (JsonObject emergency : page) {
                console.line(line(emergency));
                after = emergency.getLong("number");
            }
            listed += page.size();
        } while (page.size() == PAGE_SIZE);
        console.line("%s: %,d".formatted(all ? "emergencies" : "emergencies to review", listed));
    }

    private void show(Console console) {
        long after = 0;
        List<JsonObject> page;
        do {
            JsonObject emergency = get("%s/%d?limit=%d&after=%d".formatted(PATH, number, PAGE_SIZE, after));
            if (after == 0) {
                console.line(line(emergency));
            }
            page = items(emergency, "reads");
            for (JsonObject read : page) {
                console.line("  %s  %s  %s"
                        .formatted(read.getString("at"), read.getString("subject"), read.getString("what")));
                after = read.getLong("number");
            }
        } while (page.size() == PAGE_SIZE);
    }

    private JsonObject get(String path) {
        return caller.call(api -> api.get(path)).json();
    }

    private static List<JsonObject> items(JsonObject response, String field) {
        return response.getJsonArray(field).stream().map(JsonObject.class::cast).toList();
    }

    private static String line(JsonObject emergency) {
        JsonObject review = emergency.getJsonObject("review");
        return "%d  %s  %s  card %s  %s  (%s)"
                .formatted(
                        emergency.getLong("number"),
                        emergency.getString("at"),
                        emergency.getString("subject"),
                        emergency.getString("card"),
                        emergency.getString("reason"),
                        review == null
                                ? "not reviewed"
                                : "reviewed by %s: %s"
                                        .formatted(review.getString("subject"), review.getString("note")));
    }
}
