package health.countersign.app.command.profile;

import health.countersign.app.command.option.CommandGroup;
import picocli.CommandLine.Command;

/** The commands for the sites that an organization hosts. */
@Command(
        name = "site",
        description = "Adds practices that use your service instead of running their own.",
        footer = "  countersign site add south --name 'South Orthopedics'",
        subcommands = AddSiteCommand.class)
public final class SiteCommand extends CommandGroup {}
