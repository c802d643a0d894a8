package health.countersign.app.command;

import picocli.CommandLine.Command;

/** {@code countersign consortium}: founds a consortium. */
@Command(
        name = "consortium",
        description = "Creates a consortium and opens its lanes on a ledger.",
        footer = {"  countersign consortium init data", "  countersign consortium open data"},
        exitCodeList = {"0:Success.", "2:Invalid usage.", "3:Cannot access files, Kafka or the ledger."},
        subcommands = {InitCommand.class, OpenCommand.class})
public final class ConsortiumCommand extends CommandGroup {}
