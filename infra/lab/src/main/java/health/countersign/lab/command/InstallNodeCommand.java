package health.countersign.lab.command;

import health.countersign.app.command.option.ConsoleCommand;
import health.countersign.app.console.CommandFailure;
import health.countersign.app.console.Console;
import health.countersign.app.console.ExitCode;
import health.countersign.bigchaindb.NodeInstaller;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code countersign cluster install-node}: installs the programs of a production ledger node. */
@Command(
        name = "install-node",
        description = {
            "Installs BigchainDB and Tendermint for a production ledger node.",
            "The command builds both from published packages and applies Countersign's patches. It requires"
                    + " Python 3.10 or 3.11 with venv, and Go 1.27 or newer. To upgrade, run it again."
        },
        footer = "  countersign cluster install-node /opt/bigchaindb",
        exitCodeList = {
            "0:Installed.",
            "2:Invalid usage.",
            "3:A prerequisite is missing, the build failed, or DIR is not writable."
        })
final class InstallNodeCommand extends ConsoleCommand {
    @Parameters(paramLabel = "DIR", description = "Installation directory. It cannot be moved afterward.")
    private Path directory;

    @Override
    protected int run(Console console) {
        try {
            console.line("installed " + NodeInstaller.install(directory, console::note));
            return ExitCode.OK;
        } catch (IOException | UncheckedIOException failure) {
            throw CommandFailure.unreachable("cannot install into %s: %s".formatted(directory, failure), failure);
        }
    }
}
