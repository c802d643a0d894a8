package health.countersign.app.command.card;

import health.countersign.app.command.option.ServiceCommand;
import health.countersign.app.console.Console;
import health.countersign.app.console.ExitCode;
import io.vertx.core.json.JsonObject;
import java.util.Optional;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code countersign erasure own-copy}: erases one organization's copy of a card, while the others keep theirs. */
@Command(
        name = "own-copy",
        description = {
            "Erases your organization's copy of a card. Other organizations keep theirs.",
            "Your organization must no longer be a party or a reader of the card."
        },
        footer = "  countersign erasure own-copy 6f1c2f0e-…",
        exitCodeList = {
            "0:The copy was erased.",
            ErasureCommand.REFUSED,
            ErasureCommand.USAGE,
            ErasureCommand.UNREACHABLE
        })
final class OwnCopyErasureCommand extends ServiceCommand {
    @Parameters(paramLabel = "CARD", description = "ID of the card.")
    private String card;

    @Option(names = "--accept-loss", description = "Also erase restricted entries that no party is known to hold.")
    private boolean acceptLoss;

    @Override
    protected int run(Console console) {
        String path = "/v1/cards/%s/own-copy/erasure".formatted(caller.card(card));
        JsonObject body = JsonObject.of("acceptLoss", acceptLoss);
        JsonObject result = caller.call(api -> api.post(path, body.toBuffer(), Optional.empty()))
                .json();
        console.line("erased your organization's copy of card " + result.getString("card"));
        console.line("  changes erased: " + result.getInteger("changes"));
        console.line("  parties that keep the card: "
                + result.getJsonArray("parties").stream().map(Object::toString).collect(Collectors.joining(", ")));
        result.getJsonArray("lost").forEach(change -> console.line("  POSSIBLY LOST: restricted change " + change));
        result.getJsonArray("linkedCards")
                .forEach(linked -> console.line("  NOT COVERED: linked card " + linked + ". Erase it separately."));
        result.getJsonArray("flags")
                .forEach(flag -> console.line("  NOT COVERED: the person may have another card (" + flag + ")."));
        return ExitCode.OK;
    }
}
