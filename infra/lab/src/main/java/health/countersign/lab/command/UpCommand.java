package health.countersign.lab.command;

import health.countersign.app.command.option.ConsoleCommand;
import health.countersign.app.command.option.DirectoryOption;
import health.countersign.app.console.CommandFailure;
import health.countersign.app.console.Console;
import health.countersign.app.console.ExitCode;
import health.countersign.app.console.LogConfigurator;
import health.countersign.app.console.SuggestedCommandLine;
import health.countersign.app.consortium.ConsortiumDirectoryLayout;
import health.countersign.app.consortium.GatewaySettingsWriter;
import health.countersign.app.consortium.ProgramAddresses;
import health.countersign.consortium.founding.AgreementFileReader;
import health.countersign.consortium.keys.FoundingTerms;
import health.countersign.lab.cluster.ReplicaCounts;
import health.countersign.lab.local.FeatureEnabler;
import health.countersign.lab.local.LocalConsortium;
import health.countersign.lab.local.LocalConsortiumSettings;
import health.countersign.lab.local.LocalGatewayRunner;
import health.countersign.lab.local.LocalPorts;
import health.countersign.lab.local.LocalPostgresServer;
import health.countersign.lab.local.PortFile;
import health.countersign.lab.samples.SampleLoader;
import health.countersign.lab.samples.SampleNetwork;
import health.countersign.lab.samples.SampleProgressFile;
import health.countersign.lab.start.BrowserLauncher;
import health.countersign.lab.start.StartPageServer;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.ToIntFunction;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParentCommand;

/** {@code countersign up}: runs a consortium on this machine until it is stopped. */
@Command(
        name = "up",
        description = {
            "Runs a whole consortium on one machine, for evaluation.",
            "A Kafka broker, a ledger node, every organization's service, the validator and the"
                    + " dashboard run in one JVM. With --processes, --copies or --cluster, each program runs as a"
                    + " separate process and stops when this command stops.",
            "All data is stored in one directory. To resume, start again with the same directory."
                    + " Press Ctrl-C to stop. Acknowledged changes survive a crash or a kill.",
            "If an earlier release created the directory, the command enables the missing protocol features. It signs"
                    + " that amendment with the members' recovery keys from the directory."
        },
        footer = {
            "  countersign up",
            "  countersign up --samples             add patients and open the start page",
            "  countersign up --network             the same with competitors and sites",
            "  countersign up --dir data --port 18080",
            "  countersign up --consortium agreement.json --free-ports",
            "  countersign up --copies 2            survive the loss of any one process",
            "  countersign up --copies 2 --cluster  use the cluster from 'cluster up'"
        },
        exitCodeList = {
            "0:Stopped as requested.",
            "2:Invalid usage.",
            "3:Failed to start, for example because a port is in use."
        })
public final class UpCommand extends ConsoleCommand {
    private static final String STARTING = "starting the consortium";

    @ParentCommand
    private LabRootCommand parent;

    @Mixin
    private DirectoryOption directory;

    @Option(
            names = "--consortium",
            paramLabel = "FILE",
            description = "JSON file that defines the consortium on the first start, with the fields id,"
                    + " founders, sections, seal, sharing, partners, lanes and ledger. Default:"
                    + " two hospitals, a clinic, a billing office and an insurer.")
    private Path agreement;

    @Option(
            names = "--port",
            paramLabel = "PORT",
            description = "Port of the dashboard. The organizations' services use the ports after it (default: "
                    + LocalPorts.DASHBOARD + ").")
    private int port = LocalPorts.DASHBOARD;

    @Option(
            names = "--kafka-port",
            paramLabel = "PORT",
            description = "Port of the Kafka broker (default: " + LocalPorts.KAFKA + ").")
    private int kafkaPort = LocalPorts.KAFKA;

    @Option(
            names = "--ledger-port",
            paramLabel = "PORT",
            description = "Port of the ledger node. Its event stream uses the next port (default: " + LocalPorts.LEDGER
                    + ").")
    private int ledgerPort = LocalPorts.LEDGER;

    @Option(
            names = "--free-ports",
            description = "Use any free ports instead of the configured ones, and the same ones after a restart.")
    private boolean freePorts;

    @Option(
            names = "--processes",
            description = "Run every program as a separate process, including the Kafka broker and the ledger node.")
    private boolean processes;

    @Option(
            names = "--copies",
            paramLabel = "N",
            description = "Number of replicas of each service, the dashboard and the validator."
                    + " Each validator replica belongs to a different organization.")
    private int copies = 1;

    @Option(
            names = "--cluster",
            paramLabel = "DIR",
            arity = "0..1",
            fallbackValue = InfrastructureClusterCommand.DEFAULT,
            description = "Run on the cluster that 'countersign cluster up' started in DIR (default: "
                    + "${FALLBACK-VALUE}). Other commands then need --dir DIR/consortium.")
    private Path cluster;

    @Option(
            names = "--postgres",
            description = "On the first start, store the organizations' databases in PostgreSQL instead of in SQLite"
                    + " files. PostgreSQL must be installed. For separate processes, use --cluster instead.")
    private boolean postgres;

    @Option(
            names = "--gateway",
            paramLabel = "ORGANIZATION",
            description = "Organization, or HOST/SITE, for which to start an HL7 v2, C-CDA and X12 gateway. Can be"
                    + " repeated. Default: the first hospital, the billing office and the insurer, on ports"
                    + " starting at "
                    + GatewaySettingsWriter.MLLP_PORT
                    + " if they are free.")
    private List<String> withGateway = new ArrayList<>();

    @Option(
            names = "--gateway-settings",
            paramLabel = "FILE",
            description = "YAML file with settings for all gateways, such as mllp.hl7v2.time-zone.")
    private Path gatewaySettings;

    @Option(
            names = "--samples",
            description = "Add invented patients, unless the directory already has them. On a terminal, also open"
                    + " the start page with its demonstrations. There is no start page with separate processes.")
    private boolean samples;

    @Option(
            names = "--network",
            description = "On the first start, add a competing insurer, a competing billing office and a host with"
                    + " two sites, and let records follow the patient. Implies --samples.")
    private boolean network;

    @Option(names = "--no-browser", description = "With --samples, do not open a browser.")
    private boolean noBrowser;

    @Mixin
    private SmartClientOptions smart;

    @Override
    protected int run(Console console) throws Exception {
        boolean separate = processes || copies != 1 || cluster != null;

        FoundingTerms founders = founders();
        ShutdownSignal stop = new ShutdownSignal();
        try {
            if (separate) {
                smart.requireNone();
                requireNoLocalPostgres();
                runAsProcesses(console, founders, stop);
            } else {
                run(console, founders, stop);
            }
        } finally {
            console.clearStatus();
            stop.done();
        }
        return ExitCode.OK;
    }

    private FoundingTerms founders() throws IOException {
        if (agreement == null) {
            return network ? SampleNetwork.terms() : FoundingTerms.localExample();
        }
        if (network) {
            throw CommandFailure.usage("--network cannot be used with --consortium");
        }
        return AgreementFileReader.read(agreement);
    }

    private boolean hasSamples() {
        return samples || network;
    }

    private void run(Console console, FoundingTerms founders, ShutdownSignal stop) throws Exception {
        ConsortiumDirectoryLayout files = directory.files();
        LogConfigurator.logTo(files.log(), parent.verbose());
        if (postgres) {
            new LocalPostgresServer(files).enable();
        }
        long startNanos = System.nanoTime();
        LocalPorts ports = ports(files);
        LocalGatewayRunner gateways = gateways(files, ports);
        LocalConsortiumSettings settings =
                new LocalConsortiumSettings(files, ports, founders).withSmartClients(smart.clients());
        try (LocalConsortium local = LocalConsortium.start(settings, startProgress(console));
                gateways) {
            FeatureEnabler.apply(files, console::note);
            gateways.start(withGateway);
            loadSamples(console, files, local.addresses(), gateways);
            try (StartPageServer startPage = StartPageServer.start(
                    local,
                    StartupBanner.mainOrganization(local.addresses()),
                    SampleProgressFile.read(files),
                    ports.automatic().applyAsInt("start-page"))) {
                announce(console, startPage.link(), files);
                console.line(LocalConsortiumStarter.upLine(startNanos, files));
                StartupBanner.lines(local, console.isTerminal()).forEach(console::line);
                gateways.lines().forEach(console::line);
                stop.await();
                console.note("stopping");
            }
        }
    }

    /** Shows that the startup has begun, and returns the listener for the components that have started. */
    private BiConsumer<String, Long> startProgress(Console console) {
        if (parent.verbose()) {
            return LocalConsortiumStarter.timings(console);
        }
        if (console.isTerminal()) {
            console.status(STARTING);
        } else {
            console.note(STARTING);
        }
        return (component, milliseconds) -> console.status(STARTING + ": started " + component);
    }

    /** Prints the start page's link. With {@code --samples}, also opens the link if a person is watching. */
    private void announce(Console console, URI link, ConsortiumDirectoryLayout files) throws InterruptedException {
        console.line("Start page: " + link);
        if (hasSamples() && !noBrowser) {
            Path redirect = files.signInKey().resolveSibling("start.html");
            boolean opened =
                    console.isTerminal() && BrowserLauncher.forDesktop().open(link, redirect);
            console.line(
                    opened
                            ? "The page is opening in your browser. Press Ctrl-C here to stop."
                            : "No browser was opened. Open the link in a browser on this machine.");
        }
        console.line("");
    }

    private void requireNoLocalPostgres() {
        if (postgres || (cluster == null && new LocalPostgresServer(directory.files()).isEnabled())) {
            throw CommandFailure.usage("a consortium with --postgres runs only in one JVM;"
                    + " for separate processes on PostgreSQL, start a cluster and use --cluster without --postgres");
        }
    }

    private void runAsProcesses(Console console, FoundingTerms founders, ShutdownSignal stop) throws Exception {
        ConsortiumDirectoryLayout files = cluster == null ? directory.files() : clusterFiles();
        LogConfigurator.logTo(files.log(), parent.verbose());
        long startNanos = System.nanoTime();
        LocalPorts ports = ports(files);
        try (MultiProcessLauncher programs = new MultiProcessLauncher(console, files, replicaCounts());
                LocalGatewayRunner gateways = gateways(files, ports)) {
            if (cluster == null) {
                programs.start(founders, ports);
            } else {
                programs.start(InfrastructureClusterCommand.find(cluster), founders, ports);
            }
            FeatureEnabler.apply(files, console::note);
            gateways.start(withGateway);
            ProgramAddresses addresses = ProgramAddresses.read(files.addresses());
            loadSamples(console, files, addresses, gateways);
            console.line(LocalConsortiumStarter.upLine(startNanos, files));
            programs.lines().forEach(console::line);
            StartupBanner.lines(files, addresses).forEach(console::line);
            gateways.lines().forEach(console::line);
            stop.await();
            console.note("stopping");
        }
    }

    private void loadSamples(
            Console console, ConsortiumDirectoryLayout files, ProgramAddresses addresses, LocalGatewayRunner gateways) {
        if (hasSamples()) {
            SampleLoader loader = new SampleLoader(console, addresses.services(), gateways.apis());
            if (network) {
                loader.addSites(files);
            }
            loader.load(files);
        }
    }

    /**
     * Returns the paths of the consortium's files when {@code --cluster} is used. A cluster hosts only one consortium,
     * so the files have a fixed location in the cluster's directory.
     */
    private ConsortiumDirectoryLayout clusterFiles() {
        if (spec.commandLine().getParseResult().hasMatchedOption("--dir")) {
            throw CommandFailure.usage("--dir cannot be used with --cluster: all data is in the cluster's directory");
        }
        if (!InfrastructureClusterCommand.find(cluster).isRunning()) {
            throw CommandFailure.unreachable(
                    "some cluster processes are not running; start them with: "
                            + SuggestedCommandLine.of("cluster", "up", "--dir", cluster),
                    null);
        }
        return new ConsortiumDirectoryLayout(cluster.resolve("consortium"));
    }

    private LocalGatewayRunner gateways(ConsortiumDirectoryLayout files, LocalPorts ports) {
        return new LocalGatewayRunner(
                files,
                !freePorts && port == LocalPorts.DASHBOARD,
                ports.automatic(),
                Optional.ofNullable(gatewaySettings));
    }

    private ReplicaCounts replicaCounts() {
        try {
            return new ReplicaCounts(copies, copies, copies);
        } catch (IllegalArgumentException invalid) {
            throw CommandFailure.usage(invalid.getMessage());
        }
    }

    private LocalPorts ports(ConsortiumDirectoryLayout files) {
        ToIntFunction<String> automatic = new PortFile(files)::portOf;
        if (freePorts) {
            return new LocalPorts(0, 0, 0, automatic);
        }
        return cluster == null
                ? new LocalPorts(port, kafkaPort, ledgerPort, automatic)
                : new LocalPorts(port, 0, 0, automatic);
    }
}
