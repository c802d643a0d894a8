package health.countersign.app.command;

import health.countersign.app.command.option.CallerOptions;
import health.countersign.app.command.option.ConsortiumStatusFormatter;
import health.countersign.app.command.option.ServiceCommand;
import health.countersign.app.console.CommandFailure;
import health.countersign.app.console.Console;
import health.countersign.app.console.ExitCode;
import health.countersign.app.console.PrettyJson;
import health.countersign.client.Response;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code countersign missing-data}: lists the cards whose committed data a service lacks, and acknowledges losses. */
@Command(
        name = "missing-data",
        description = "Lists the cards that lack committed changes or attachment files, for example after a restore.",
        footer = {"  countersign missing-data --as hospital-a", "  countersign missing-data --acknowledge CARD"},
        exitCodeList = {
            "0:Nothing is missing, apart from acknowledged losses.",
            "1:Data is overdue, or the service rejected the request.",
            "2:Invalid usage.",
            "3:Cannot reach the service.",
            "4:The service is still recovering data."
        })
public final class MissingDataCommand extends ServiceCommand {
    private static final String PATH = "/v1/missing-data";

    @Option(
            names = "--acknowledge",
            paramLabel = "CARD",
            description = "Accept the loss of the data that this card lacks now, which ends the alert. Repeatable.")
    private List<UUID> acknowledged = new ArrayList<>();

    @Option(names = "--json", description = "Print the cards as JSON.")
    private boolean json;

    @Override
    protected int run(Console console) {
        acknowledged.forEach(this::acknowledge);
        List<JsonObject> cards = fetchCards();
        if (json) {
            console.line(PrettyJson.of(
                    JsonObject.of("cards", new JsonArray(cards)).toBuffer().getBytes()));
        } else {
            cards.forEach(card -> console.line(
                    card.getString("card") + "  " + ConsortiumStatusFormatter.missing(card.getJsonObject("missing"))));
            console.line(ConsortiumStatusFormatter.count(cards.size(), "card") + " with missing data");
        }
        if (sum(cards, "overdue") > 0) {
            return ExitCode.NO;
        }
        return sum(cards, "acknowledged") < sum(cards, "changes") + sum(cards, "files")
                ? ExitCode.NOT_YET
                : ExitCode.OK;
    }

    private void acknowledge(UUID card) {
        Response response = caller.send(
                api -> api.post(PATH + "/" + card + "/acknowledgment", Buffer.buffer("{}"), Optional.empty()));
        if (response.status() == 404) {
            throw CommandFailure.no("the service reports no missing data for the card " + card);
        }
        CallerOptions.requireSuccess(response);
    }

    private List<JsonObject> fetchCards() {
        List<JsonObject> cards = new ArrayList<>();
        String next = null;
        do {
            String path = PATH + "?limit=999" + (next == null ? "" : "&after=" + next);
            JsonObject page = caller.call(api -> api.get(path)).json();
            cards.addAll(ConsortiumStatusFormatter.objects(page.getJsonArray("cards")));
            next = page.getString("next");
        } while (next != null);
        return cards;
    }

    private static long sum(List<JsonObject> cards, String count) {
        return cards.stream()
                .mapToLong(card -> card.getJsonObject("missing").getLong(count))
                .sum();
    }
}
