package health.countersign.app.command.option;

import picocli.CommandLine.Mixin;

/** A command that speaks to a service for an organization. */
public abstract class ServiceCommand extends ConsoleCommand {
    @Mixin
    protected CallerOptions caller;
}
