package health.countersign.lab.command;

import health.countersign.app.command.option.CommandGroup;
import health.countersign.app.command.option.ConsoleCommand;
import health.countersign.app.console.CommandFailure;
import health.countersign.app.console.Console;
import health.countersign.app.console.ExitCode;
import health.countersign.app.console.SuggestedCommandLine;
import health.countersign.lab.cluster.LocalInfrastructureCluster;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code countersign cluster}: runs Kafka, BigchainDB and PostgreSQL as real processes on this machine. */
@Command(
        name = "cluster",
        description = {
            "Runs Kafka, BigchainDB and PostgreSQL as real processes on this machine.",
            "The cluster is the infrastructure that the organizations share: Kafka brokers, BigchainDB"
                    + " nodes with Tendermint, and a PostgreSQL server for the organizations' databases."
                    + " The processes keep running after the command exits.",
            "The cluster requires Python 3.10 or 3.11 with venv, Go 1.27 or newer, and the PostgreSQL"
                    + " server (unless --no-postgres is given)."
        },
        footer = {
            "  countersign cluster up",
            "  countersign cluster up --validators 1 --brokers 1 --no-postgres",
            "  countersign demo --cluster           run the demo on the cluster",
            "  countersign cluster status",
            "  countersign cluster down"
        },
        exitCodeList = {
            "0:Success: all processes are running, or, after 'down', all are stopped.",
            "1:Some processes are not running.",
            "2:Invalid usage.",
            "3:Failed to start."
        },
        subcommands = {
            InfrastructureClusterCommand.Up.class,
            InfrastructureClusterCommand.Status.class,
            InfrastructureClusterCommand.Down.class,
            InstallNodeCommand.class
        })
public final class InfrastructureClusterCommand extends CommandGroup {
    static final String DEFAULT = "countersign-cluster";

    /** {@code --dir}: the directory of a cluster. */
    static final class Directory {
        @Option(
                names = "--dir",
                paramLabel = "DIR",
                defaultValue = DEFAULT,
                description = "Data directory of the cluster (default: ${DEFAULT-VALUE}).")
        private Path directory;

        LocalInfrastructureCluster cluster() {
            return find(directory);
        }
    }

    /** Returns the cluster that was started in a directory, whether or not it is still running. */
    static LocalInfrastructureCluster find(Path directory) {
        return LocalInfrastructureCluster.find(directory)
                .orElseThrow(() -> CommandFailure.unreachable(
                        "no cluster found in %s; choose another directory, or start a cluster there: %s"
                                .formatted(directory, SuggestedCommandLine.of("cluster", "up", "--dir", directory)),
                        null));
    }

    /** {@code countersign cluster up}: starts the cluster processes that are not running. */
    @Command(
            name = "up",
            description = {
                "Starts the cluster processes that are not already running.",
                "The command exits when all processes are ready. The first start builds BigchainDB and"
                        + " Tendermint from published packages, which takes several minutes."
                        + " Later starts take seconds."
            },
            exitCodeList = {
                "0:All processes are running.",
                "2:Invalid usage.",
                "3:A prerequisite is missing on this machine, or a process failed to start."
            })
    static final class Up extends ConsoleCommand {
        @Mixin
        private Directory directory;

        @Mixin
        private ClusterOptions size;

        @Override
        protected int run(Console console) {
            LocalInfrastructureCluster cluster = size.up(directory.directory, console);
            InfrastructureClusterCommand.printStatus(console, cluster);
            return ExitCode.OK;
        }
    }

    /** {@code countersign cluster status}: prints the status and address of each cluster process. */
    @Command(
            name = "status",
            description = "Shows the status and address of each cluster process.",
            exitCodeList = {
                "0:All processes are running.",
                "1:Some processes are not running.",
                "2:Invalid usage.",
                "3:There is no cluster in the directory."
            })
    static final class Status extends ConsoleCommand {
        @Mixin
        private Directory directory;

        @Override
        protected int run(Console console) {
            LocalInfrastructureCluster cluster = directory.cluster();
            printStatus(console, cluster);
            return cluster.isRunning() ? ExitCode.OK : ExitCode.NO;
        }
    }

    /** {@code countersign cluster down}: stops the cluster processes and keeps their data. */
    @Command(
            name = "down",
            description = {
                "Stops the processes of the cluster.",
                "The data is preserved, and the next 'cluster up' reuses it."
            },
            exitCodeList = {
                "0:All processes are stopped.",
                "2:Invalid usage.",
                "3:There is no cluster in the directory."
            })
    static final class Down extends ConsoleCommand {
        @Mixin
        private Directory directory;

        @Override
        protected int run(Console console) {
            LocalInfrastructureCluster cluster = directory.cluster();
            cluster.down();
            printStatus(console, cluster);
            return ExitCode.OK;
        }
    }

    private static void printStatus(Console console, LocalInfrastructureCluster cluster) {
        for (LocalInfrastructureCluster.ProcessStatus processStatus : cluster.statuses()) {
            console.line("%-24s %-8s %s"
                    .formatted(
                            processStatus.name(),
                            processStatus.running() ? "running" : "down",
                            processStatus.address()));
        }
    }
}
