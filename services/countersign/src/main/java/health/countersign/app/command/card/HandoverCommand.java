package health.countersign.app.command.card;

import health.countersign.app.command.option.ArgumentCheck;
import health.countersign.app.command.option.ConsortiumApiClient;
import health.countersign.app.command.option.ConsortiumStatusFormatter;
import health.countersign.app.command.option.ServiceCommand;
import health.countersign.app.console.CommandFailure;
import health.countersign.app.console.Console;
import health.countersign.client.Response;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code countersign handover}: changes the parties of a card. */
@Command(
        name = "handover",
        description = {
            "Changes the parties of a card, for example when a patient moves to another hospital.",
            "The card's current parties must countersign the new list of parties."
                    + " The policy is the same as for a change to the patient's identity section.",
            "The same patient's linked cards get the new parties too."
                    + " The command waits for the outcome on every card."
        },
        footer = {
            "  countersign handover 6f1c2f0e-… --add hospice --history --reason moved",
            "  countersign handover 6f1c2f0e-… --add insurer-b --remove insurer"
        },
        exitCodeList = {
            "0:The parties were changed on this card, and on each of the patient's linked cards that"
                    + " could be changed.",
            "1:A change was refused or has expired.",
            "2:Invalid usage.",
            "3:Cannot reach the service.",
            "4:Timed out waiting for a decision."
        })
public final class HandoverCommand extends ServiceCommand {

    @Parameters(paramLabel = "CARD", description = "ID of the card.")
    private String card;

    @Option(names = "--add", paramLabel = "ID", split = ",", description = "Members to add as parties.")
    private List<String> added = new ArrayList<>();

    @Option(names = "--remove", paramLabel = "ID", split = ",", description = "Parties to remove from the card.")
    private List<String> removed = new ArrayList<>();

    @Option(
            names = "--history",
            description = "Let the added parties read the card's earlier entries, or all parties if none is added."
                    + " By default, new parties can read only the patient's identity and later changes.")
    private boolean history;

    @Option(
            names = "--reason",
            paramLabel = "TEXT",
            description = "Reason for changing the parties, recorded in the card's history.")
    private String reason = "handed over";

    @Option(
            names = "--wait",
            paramLabel = "SECONDS",
            description = "How long to wait for the decision (default: ${DEFAULT-VALUE}).")
    private int seconds = 60;

    @Override
    protected int run(Console console) {
        if (added.isEmpty() && removed.isEmpty() && !history) {
            throw CommandFailure.usage("specify the parties to change with --add or --remove");
        }
        String path = "/v1/cards/" + caller.card(card);
        Set<String> parties = newParties(path);
        Buffer body = new JsonObject()
                .put("parties", new JsonArray(List.copyOf(parties)))
                .put("history", history)
                .put("reason", reason)
                .toBuffer();
        Response accepted = caller.call(api -> api.post(path + "/parties", body, Optional.empty()));
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(seconds);
        return new HandoverOutcomePrinter(console, change -> caller.outcome(change, secondsUntil(deadline)))
                .print(accepted.json(), parties);
    }

    private static int secondsUntil(long deadlineNanos) {
        return (int) Math.max(0, Math.round((deadlineNanos - System.nanoTime()) / 1e9));
    }

    /**
     * Returns the card's parties after applying {@code --add} and {@code --remove}. Organizations that have left the
     * consortium are omitted.
     */
    private Set<String> newParties(String path) {
        Set<String> parties = new TreeSet<>();
        caller.call(api -> api.get(path + "/proposals"))
                .json()
                .getJsonArray("parties")
                .forEach(party -> parties.add(party.toString()));
        List<String> members =
                ConsortiumStatusFormatter.objects(
                                new ConsortiumApiClient(caller).status().json().getJsonArray("members"))
                        .stream()
                        .map(member -> member.getString("id"))
                        .toList();
        ArgumentCheck.requireOneOf("--add", added, members);
        ArgumentCheck.requireOneOf("--remove", removed, parties);
        parties.retainAll(members);
        removed.forEach(parties::remove);
        parties.addAll(added);
        return parties;
    }
}
