package health.countersign.app.command.card;

import health.countersign.app.command.option.CommandGroup;
import picocli.CommandLine.Command;

/** {@code countersign parties}: groups the commands for the parties of many cards. */
@Command(
        name = "parties",
        description = "Removes the plans and billing offices that have nothing to do with a card's patient.",
        footer = "  countersign parties prune --as hospital-a",
        subcommands = PrunePartiesCommand.class)
public final class PartiesCommand extends CommandGroup {}
