package health.countersign.lab.command;

import health.countersign.app.command.option.ConsoleCommand;
import health.countersign.app.console.CommandFailure;
import health.countersign.app.console.Console;
import health.countersign.app.console.ExitCode;
import health.countersign.app.console.LogConfigurator;
import health.countersign.app.consortium.ConsortiumDirectoryLayout;
import health.countersign.app.records.FhirFileReader;
import health.countersign.consortium.keys.FoundingTerms;
import health.countersign.lab.demo.DemoRun;
import health.countersign.lab.demo.DemoSettings;
import health.countersign.lab.local.FeatureEnabler;
import health.countersign.lab.local.LocalConsortium;
import health.countersign.lab.local.LocalConsortiumSettings;
import health.countersign.lab.local.LocalPorts;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executors;
import org.apache.commons.io.FileUtils;
import org.apache.commons.io.file.PathUtils;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParentCommand;

/** {@code countersign demo}: starts a consortium, sends it patient records, attacks it and verifies the ledger. */
@Command(
        name = "demo",
        description = {
            "Runs a whole consortium, sends it patient records and attacks it.",
            "Five organizations, a Kafka broker and a ledger node start in this JVM. The demo submits"
                    + " complete patient records. Each FHIR resource is sent by the organization responsible for"
                    + " it. The demo then runs eleven attacks, verifies every lane in a new process, and reports the"
                    + " outcome of every resource."
        },
        footer = {
            "  countersign demo",
            "  countersign demo --input bundles     send your own FHIR R4 bundles",
            "  countersign demo --keep              keep running, and show how to use it",
            "  countersign demo --cluster           run on real Kafka and BigchainDB"
        },
        exitCodeList = {
            "0:All entries were committed, all attacks were blocked, and verification gave the expected result.",
            "1:An entry was not committed, an attack was not blocked, or verification gave an unexpected result.",
            "2:Invalid usage, or no FHIR bundles were found.",
            "3:Failed to start."
        })
public final class DemoCommand extends ConsoleCommand {
    private static final String IN_FLIGHT = "32";
    private static final String INTERRUPTED = "the demo was interrupted";
    private static final int MAX_DELETE_ATTEMPTS = 5;

    @ParentCommand
    private LabRootCommand parent;

    @Option(
            names = "--input",
            paramLabel = "PATH",
            description = "FHIR R4 file or directory to send instead of the built-in sample patients ("
                    + FhirFileReader.EXTENSIONS + "). A directory is searched recursively.")
    private Path input;

    @Option(
            names = "--allow-refused",
            description = "Do not exit with code 1 when entries are refused. Use this for data with known errors.")
    private boolean allowRefused;

    @Option(
            names = "--dir",
            paramLabel = "DIR",
            description = "Directory for all data. Default: a temporary directory that is removed at the end.")
    private Path directory;

    @Option(names = "--keep", description = "Keep running after the demo, and print the addresses and an access token.")
    private boolean keep;

    @Option(
            names = "--in-flight",
            paramLabel = "N",
            defaultValue = IN_FLIGHT,
            description = "Maximum number of patients in progress at once (default: ${DEFAULT-VALUE}).")
    private int inFlight;

    @Option(
            names = "--cluster",
            description = "Run on a cluster of BigchainDB with Tendermint, Kafka and PostgreSQL (see"
                    + " 'countersign cluster'), with each service in a separate process."
                    + " In this mode, --dir is the cluster's directory and is not deleted.")
    private boolean cluster;

    @Option(
            names = "--kill-half-way",
            description = "With --cluster, kill a ledger node and a Kafka broker when half of the changes are "
                    + "committed.")
    private boolean killHalfWay;

    @Mixin
    private ClusterOptions size;

    @Override
    protected int run(Console console) throws Exception {
        if (inFlight < 1) {
            throw CommandFailure.usage("--in-flight must be at least 1");
        }
        if (killHalfWay && !cluster) {
            throw CommandFailure.usage("--kill-half-way requires --cluster");
        }
        DemoSettings settings = new DemoSettings(Optional.ofNullable(input), inFlight, allowRefused);
        return cluster ? runOnCluster(console, settings) : runLocally(console, settings);
    }

    private int runOnCluster(Console console, DemoSettings settings) throws Exception {
        Path dataDirectory = directory == null ? Path.of(InfrastructureClusterCommand.DEFAULT) : directory;
        LogConfigurator.logTo(new ConsortiumDirectoryLayout(dataDirectory).log(), parent.verbose());
        ShutdownSignal stop = ShutdownSignal.abortingWith(() -> console.note(INTERRUPTED));
        try {
            ClusterDemo demo = new ClusterDemo(
                    console,
                    dataDirectory,
                    size,
                    consortium -> keepRunning(
                            console, StartupBanner.lines(consortium.files(), consortium.addresses()), stop));
            return demo.run(settings, killHalfWay) ? ExitCode.OK : ExitCode.NO;
        } finally {
            LogConfigurator.quiet(false);
            stop.done();
        }
    }

    private void keepRunning(Console console, List<String> banner, ShutdownSignal stop) {
        if (keep) {
            banner.forEach(console::line);
            console.line("running until you press Ctrl-C");
            stop.await();
        }
    }

    private int runLocally(Console console, DemoSettings demo) throws Exception {
        DemoRun run = new DemoRun(console, demo);
        Path dataDirectory = directory == null ? Files.createTempDirectory("countersign-demo-") : directory;
        // Every component recovers from being killed, so an interrupted demo does not wait for the work in progress.
        ShutdownSignal stop = ShutdownSignal.abortingWith(() -> {
            console.note(INTERRUPTED);
            if (directory == null) {
                deleteWhileInUse(console, dataDirectory);
            }
        });
        try {
            return run(console, run, new ConsortiumDirectoryLayout(dataDirectory), stop);
        } finally {
            if (directory == null) {
                PathUtils.deleteDirectory(dataDirectory);
            }
            stop.done();
        }
    }

    /** Tries several times, because the running components can create and delete files meanwhile. */
    private static void deleteWhileInUse(Console console, Path dataDirectory) {
        for (int attempt = 0; attempt < MAX_DELETE_ATTEMPTS && Files.exists(dataDirectory); attempt++) {
            FileUtils.deleteQuietly(dataDirectory.toFile());
        }
        if (Files.exists(dataDirectory)) {
            console.note("could not delete the temporary directory " + dataDirectory);
        }
    }

    private int run(Console console, DemoRun run, ConsortiumDirectoryLayout files, ShutdownSignal stop)
            throws Exception {
        LogConfigurator.logTo(files.log(), parent.verbose());
        // Use two lanes, because one of the demo's simulated attacks needs a wrong lane to put a change on.
        LocalConsortiumSettings settings = new LocalConsortiumSettings(
                files, LocalPorts.free(), FoundingTerms.localExample().withLanes(2));
        console.line("running one broker and one ledger node in this JVM;"
                + " use 'demo --cluster' for real BigchainDB, a Kafka cluster and PostgreSQL");
        try (LocalConsortium local = console.stalls()
                .during("the consortium to start", () -> LocalConsortiumStarter.start(console, settings))) {
            console.stalls()
                    .during(
                            "the protocol features",
                            Executors.callable(() -> FeatureEnabler.apply(files, console::note)));
            boolean passed = run.run(local.running(), () -> {});
            keepRunning(console, StartupBanner.lines(local, false), stop);
            return passed ? ExitCode.OK : ExitCode.NO;
        } finally {
            LogConfigurator.quiet(false);
        }
    }
}
