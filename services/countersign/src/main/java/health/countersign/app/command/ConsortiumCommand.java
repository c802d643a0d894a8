package health.countersign.app.command;

import picocli.CommandLine.Command;

/** {@code countersign consortium}: founds a consortium. */
@Command(
        name = "consortium",
        description = "Creates a consortium and opens its lanes on a ledger.",
        footer = {
            "  countersign consortium prepare --help  the first step of each founder",
            "  countersign consortium init data       all at once, for trials"
        },
        exitCodeList = {"0:Success.", "2:Invalid usage.", "3:Cannot access files, Kafka or the ledger."},
        subcommands = {
            PrepareCommand.class,
            DraftCommand.class,
            SignCommand.class,
            FinishCommand.class,
            OpenCommand.class,
            InitCommand.class
        })
public final class ConsortiumCommand extends CommandGroup {}
