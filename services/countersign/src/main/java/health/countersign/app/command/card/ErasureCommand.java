package health.countersign.app.command.card;

import health.countersign.app.command.option.ArgumentCheck;
import health.countersign.app.command.option.CallerOptions;
import health.countersign.app.command.option.CommandGroup;
import health.countersign.app.command.option.ConsortiumStatusFormatter;
import health.countersign.app.command.option.ServiceCommand;
import health.countersign.app.console.CommandFailure;
import health.countersign.app.console.Console;
import health.countersign.app.console.ExitCode;
import health.countersign.app.console.SuggestedCommandLine;
import health.countersign.domain.ChangeId;
import health.countersign.domain.Section;
import io.vertx.core.json.JsonObject;
import java.time.LocalDate;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code countersign erasure}: erases a section or a card. Every organization that holds the data must agree first. */
@Command(
        name = "erasure",
        description = "Erases a section or a card once all of its holders agree, or erases your own copy.",
        footer = {
            "  countersign erasure propose 6f1c2f0e-… --section medical",
            "  countersign erasure list",
            "  countersign erasure approve 81dadf9d…"
        },
        exitCodeList = {"0:Success.", ErasureCommand.REFUSED, ErasureCommand.USAGE, ErasureCommand.UNREACHABLE},
        subcommands = {
            ErasureCommand.Propose.class,
            ErasureCommand.ListUndecided.class,
            ErasureCommand.Approve.class,
            ErasureCommand.Refuse.class,
            ErasureStatusCommand.class,
            OwnCopyErasureCommand.class
        })
public final class ErasureCommand extends CommandGroup {
    static final String REFUSED = "1:The service rejected the request.";
    static final String USAGE = "2:Invalid usage.";
    static final String UNREACHABLE = "3:Cannot reach the service.";

    private static void sendAnswer(CallerOptions caller, ChangeId change, JsonObject answer) {
        caller.call(
                api -> api.post("/v1/erasures/%s/answer".formatted(change.hex()), answer.toBuffer(), Optional.empty()));
    }

    /** {@code countersign erasure propose}: asks all organizations that hold a section or card to erase it. */
    @Command(
            name = "propose",
            description = {
                "Asks all organizations that hold a section or card to erase it.",
                "The organizations that hold the data have 30 days to respond."
                        + " If any of them refuses, nothing is erased.",
                "If the patient has other cards linked to this one, a separate erasure is proposed for"
                        + " each of them."
            },
            footer = {
                "  countersign erasure propose 6f1c2f0e-… --section medical",
                "  countersign erasure propose 6f1c2f0e-… --whole-card"
            },
            exitCodeList = {"0:The erasure was proposed.", REFUSED, USAGE, UNREACHABLE})
    static final class Propose extends ServiceCommand {
        @Parameters(paramLabel = "CARD", description = "ID of the card.")
        private String card;

        @Option(names = "--section", paramLabel = "SECTION", description = "Section to erase.")
        private String section;

        @Option(names = "--whole-card", description = "Erase all sections. The card cannot be changed afterward.")
        private boolean wholeCard;

        @Override
        protected int run(Console console) {
            JsonObject body = body();
            String path = "/v1/cards/%s/erasures".formatted(caller.card(card));
            JsonObject response = caller.call(api -> api.post(path, body.toBuffer(), Optional.empty()))
                    .json();
            String change = response.getString("change");
            console.line("proposed the erasure " + change);
            ErasureCoverageFormatter.lines(response).forEach(console::line);
            console.line("next: each other organization that holds the data must approve or refuse the erasure."
                    + " To see their responses, run:");
            console.line("  " + caller.appendTo(SuggestedCommandLine.of("erasure", "status", change)));
            return ExitCode.OK;
        }

        private JsonObject body() {
            if (wholeCard == (section != null)) {
                throw CommandFailure.usage("specify either --section or --whole-card");
            }
            if (wholeCard) {
                return JsonObject.of("wholeCard", true);
            }
            ArgumentCheck.requireOneOf(
                    "--section",
                    List.of(section),
                    Stream.of(Section.values()).map(Section::wire).toList());
            if (section.equals(Section.IDENTITY.wire())) {
                throw CommandFailure.usage("the identity section can be erased only with --whole-card");
            }
            return JsonObject.of("section", section);
        }
    }

    /** {@code countersign erasure list}: lists the erasure requests that are not decided yet. */
    @Command(
            name = "list",
            description = "Lists pending erasures.",
            footer = "  countersign erasure list --dir data",
            exitCodeList = {"0:Success.", REFUSED, USAGE, UNREACHABLE})
    static final class ListUndecided extends ServiceCommand {
        @Override
        protected int run(Console console) {
            List<JsonObject> reports = ConsortiumStatusFormatter.objects(
                    caller.call(api -> api.get("/v1/erasures")).json().getJsonArray("erasures"));
            if (reports.isEmpty()) {
                console.line("no pending erasures");
            }
            for (JsonObject each : reports) {
                ErasureReportFormatter report = new ErasureReportFormatter(each);
                report.heading().forEach(console::line);
                report.holders().forEach(holder -> console.line("  %-16s %s".formatted(holder, report.answer(holder))));
                report.linkedCards().forEach(console::line);
            }
            return ExitCode.OK;
        }
    }

    /** {@code countersign erasure approve}: approves a request to erase patient data. */
    @Command(
            name = "approve",
            description = {
                "Approves an erasure on behalf of your organization.",
                "Once all organizations that hold the data have approved, the erasure cannot be undone."
            },
            footer = "  countersign erasure approve 81dadf9d…",
            exitCodeList = {"0:The erasure was approved.", REFUSED, USAGE, UNREACHABLE})
    static final class Approve extends ServiceCommand {
        @Parameters(paramLabel = "CHANGE", description = "Change ID of the erasure.")
        private String change;

        @Override
        protected int run(Console console) {
            ChangeId id = ArgumentCheck.change(change);
            ErasureReportFormatter report = ErasureReportFormatter.fetch(caller, id, 0);
            sendAnswer(caller, id, JsonObject.of("approve", true));
            console.line("approved the erasure of " + report.subject());
            console.line(("Once all organizations that hold the data (%s) have approved, each of them destroys"
                                    + " the affected entries, including all versions and keys. ")
                            .formatted(String.join(", ", report.holders()))
                    + "This cannot be undone.");
            report.linkedCards().forEach(console::line);
            return ExitCode.OK;
        }
    }

    /**
     * {@code countersign erasure refuse}: refuses a request to erase patient data that the organization must retain.
     */
    @Command(
            name = "refuse",
            description = "Refuses an erasure because your organization must retain the data.",
            footer = "  countersign erasure refuse 81dadf9d… --keep-until 2036-12-31",
            exitCodeList = {"0:The erasure was refused.", REFUSED, USAGE, UNREACHABLE})
    static final class Refuse extends ServiceCommand {
        @Parameters(paramLabel = "CHANGE", description = "Change ID of the erasure.")
        private String change;

        @Option(
                names = "--keep-until",
                paramLabel = "DATE",
                required = true,
                description = "Date until which you must retain the data, as YYYY-MM-DD."
                        + " The other organizations that hold the data can see this date.")
        private String keepUntil;

        @Override
        protected int run(Console console) {
            ChangeId id = ArgumentCheck.change(change);
            LocalDate date = date();
            ErasureReportFormatter report = ErasureReportFormatter.fetch(caller, id, 0);
            sendAnswer(caller, id, JsonObject.of("keepUntil", date.toString()));
            console.line(
                    "refused the erasure of %s: the data must be retained until %s".formatted(report.subject(), date));
            return ExitCode.OK;
        }

        private LocalDate date() {
            try {
                return LocalDate.parse(keepUntil);
            } catch (DateTimeParseException invalid) {
                throw CommandFailure.usage(
                        "--keep-until: '%s' is not a valid date; use YYYY-MM-DD, such as 2036-12-31"
                                .formatted(keepUntil),
                        invalid);
            }
        }
    }
}
