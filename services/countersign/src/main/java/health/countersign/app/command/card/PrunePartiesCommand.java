package health.countersign.app.command.card;

import health.countersign.app.command.option.ConsortiumStatusFormatter;
import health.countersign.app.command.option.ServiceCommand;
import health.countersign.app.console.Console;
import health.countersign.app.console.ExitCode;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code countersign parties prune}: lists or removes the unrelated parties of this organization's cards. */
@Command(
        name = "prune",
        description = {
            "Lists the plans and billing offices that share a card that you have created, although they neither cover"
                    + " the patient nor work for one of her providers.",
            "Nothing changes without --confirm. The consortium needs a sharing term."
        },
        footer = {"  countersign parties prune --as hospital-a", "  countersign parties prune --as hospital-a --confirm"
        },
        exitCodeList = {
            "0:The parties were listed, or removed.",
            "1:The service rejected the request, or a removal was refused.",
            "2:Invalid usage.",
            "3:Cannot reach the service.",
            "4:Timed out waiting for a decision."
        })
final class PrunePartiesCommand extends ServiceCommand {
    private static final int WAIT_SECONDS = 60;

    @Option(names = "--confirm", description = "Remove the listed parties, with one handover for each card.")
    private boolean confirm;

    @Override
    protected int run(Console console) {
        Set<Integer> exits = new HashSet<>();
        long cards = 0;
        String after = null;
        do {
            String path = "/v1/unrelated-parties" + (after == null ? "" : "?after=" + after);
            JsonObject page = caller.call(api -> api.get(path)).json();
            List<JsonObject> items = ConsortiumStatusFormatter.objects(page.getJsonArray("cards"));
            items.forEach(item -> console.line(
                    "card %s: %s".formatted(item.getString("card"), String.join(", ", ids(item, "unrelated")))));
            if (confirm) {
                exits.addAll(remove(console, items));
            }
            cards += items.size();
            after = page.getString("next");
        } while (after != null);
        console.line(ConsortiumStatusFormatter.count(cards, "card") + " with unrelated parties"
                + (confirm || cards == 0 ? "" : "; add --confirm to remove these parties"));
        return Stream.of(ExitCode.NO, ExitCode.NOT_YET)
                .filter(exits::contains)
                .findFirst()
                .orElse(ExitCode.OK);
    }

    /** Proposes the handovers of one page together, and returns the exit code of each. */
    private List<Integer> remove(Console console, List<JsonObject> items) {
        Map<JsonObject, List<String>> proposed = new LinkedHashMap<>();
        for (JsonObject item : items) {
            List<String> parties = new ArrayList<>(ids(item, "parties"));
            parties.removeAll(ids(item, "unrelated"));
            Buffer body = JsonObject.of("parties", new JsonArray(parties), "history", false)
                    .put("reason", "removal of unrelated parties")
                    .toBuffer();
            String path = "/v1/cards/%s/parties".formatted(item.getString("card"));
            proposed.put(
                    caller.call(api -> api.post(path, body, Optional.empty())).json(), parties);
        }
        HandoverOutcomePrinter printer =
                new HandoverOutcomePrinter(console, change -> caller.outcome(change, WAIT_SECONDS));
        List<Integer> exits = new ArrayList<>();
        proposed.forEach((accepted, parties) -> exits.add(printer.print(accepted, parties)));
        return exits;
    }

    private static List<String> ids(JsonObject item, String field) {
        return item.getJsonArray(field).stream().map(String::valueOf).toList();
    }
}
