package health.countersign.app.command;

import health.countersign.app.command.option.CommandGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ScopeType;

/**
 * {@code countersign} without a command: shows the help. A program with more commands than the product extends it and
 * names all of them, so that its help has them in an order that makes sense.
 */
@Command(
        name = "countersign",
        mixinStandardHelpOptions = true,
        scope = ScopeType.INHERIT,
        versionProvider = Version.class,
        description = "Keeps one medical record per patient for organizations that need not trust each other.",
        synopsisSubcommandLabel = "COMMAND",
        sortOptions = false,
        headerHeading = "%n",
        descriptionHeading = "%n",
        parameterListHeading = "%nParameters%n",
        optionListHeading = "%nOptions%n",
        commandListHeading = "%nCommands%n",
        footerHeading = "%nExamples%n",
        exitCodeListHeading = "%nExit codes%n",
        exitCodeList = {
            "0:Success, and the answer is yes.",
            "1:The answer is no: not verified, or refused.",
            "2:Invalid usage.",
            "3:Failed to start, or cannot reach a service or the ledger.",
            "4:No decision within the given time.",
            "70:Internal error of this program."
        })
public abstract class RootCommand extends CommandGroup {
    @Option(
            names = "--verbose",
            scope = ScopeType.INHERIT,
            description = "Show causes of errors and the program's log lines.")
    private boolean verbose;

    /** Whether causes of errors and log lines are wanted. */
    public final boolean verbose() {
        return verbose;
    }
}
