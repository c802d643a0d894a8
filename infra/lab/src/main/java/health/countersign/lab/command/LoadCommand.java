package health.countersign.lab.command;

import health.countersign.app.command.option.ConsoleCommand;
import health.countersign.app.console.CommandFailure;
import health.countersign.app.console.Console;
import health.countersign.app.console.ExitCode;
import health.countersign.app.console.LogConfigurator;
import health.countersign.app.consortium.ConsortiumDirectoryLayout;
import health.countersign.consortium.keys.FoundingTerms;
import health.countersign.lab.demo.DemoClientSession;
import health.countersign.lab.load.CardDistribution;
import health.countersign.lab.load.FhirThroughputBenchmark;
import health.countersign.lab.load.ImportBenchmark;
import health.countersign.lab.load.ImportWorkload;
import health.countersign.lab.load.LoadResult;
import health.countersign.lab.load.LoadRun;
import health.countersign.lab.load.LoadSettings;
import health.countersign.lab.load.MeasuredProcesses;
import health.countersign.lab.load.ReadBenchmark;
import health.countersign.lab.local.LocalConsortium;
import health.countersign.lab.local.LocalConsortiumSettings;
import health.countersign.lab.local.LocalPorts;
import health.countersign.lab.local.TrialTerms;
import health.countersign.ledger.Ed25519;
import health.countersign.validator.stream.BatchPacingSettings;
import java.io.IOException;
import java.net.ConnectException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.commons.io.file.PathUtils;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParentCommand;

/** {@code countersign load}: measures the throughput and latency of a consortium. */
@Command(
        name = "load",
        description = {
            "Measures how fast a consortium commits changes that arrive at a steady rate.",
            "The command uses the running consortium in --dir, or starts one in this JVM. It prints the"
                    + " changes confirmed per second, their latency, and the cost in CPU time, ledger storage,"
                    + " and database, Kafka and HTTP operations."
                    + " Latency is measured over HTTP and WebSocket, from each change's scheduled send time."
        },
        footer = {
            "  countersign load --rate 200 --changes 12000",
            "  countersign load --cards 1 --rate 200",
            "  countersign load --find-rate --rate 100 --changes 4000",
            "  countersign load --fhir 32 --cards 50 --warm-up 2000 --changes 4000",
            "  countersign load --import patients --warm-up 10000 --changes 10000",
            "  countersign load --import patients --claims",
            "  countersign load --dir data --reads",
            "  countersign load --organizations 60 --rate 15 --warm-up 600 --changes 600",
            "  countersign load --real-ledger --rate 400 --changes 20000",
            "  countersign load --dir data --process 4711"
        },
        exitCodeList = {
            "0:All changes were confirmed, and the backlog did not grow.",
            "1:A change failed or was refused, or the backlog grew.",
            "2:Invalid usage.",
            "3:Failed to start, or cannot reach a service."
        })
public final class LoadCommand extends ConsoleCommand {
    private static final int IMPORT_CLIENTS = 4;
    private static final Map<String, String> ONE_BY_ONE = Map.of("COUNTERSIGN_PACE_MAX_CHANGES", "1");
    private static final Map<String, String> BATCHES =
            Map.of("COUNTERSIGN_PACE_MIN_INTERVAL", BatchPacingSettings.REAL_LEDGER.toMillis() + "ms");

    @ParentCommand
    private LabRootCommand parent;

    @Option(
            names = "--changes",
            defaultValue = "10000",
            description = "Number of changes to measure (default: ${DEFAULT-VALUE}).")
    private int changes;

    @Option(
            names = "--warm-up",
            defaultValue = "4000",
            description = "Number of changes to send before the measurement (default: ${DEFAULT-VALUE}).")
    private int warmUp;

    @Option(
            names = "--cards",
            defaultValue = "200",
            description = "Number of cards to change (default: ${DEFAULT-VALUE}).")
    private int cards;

    @Option(
            names = "--rate",
            defaultValue = "150",
            description = "Changes to send per second (default: ${DEFAULT-VALUE}).")
    private double rate;

    @Option(
            names = "--bytes",
            defaultValue = "2048",
            description = "Size of each entry in bytes (default: ${DEFAULT-VALUE}).")
    private int bytes;

    @Option(
            names = "--distribution",
            defaultValue = "uniform",
            description = "Distribution of the changes over the cards: ${COMPLETION-CANDIDATES} (default: "
                    + "${DEFAULT-VALUE}).")
    private CardDistribution distribution;

    @Option(
            names = "--find-rate",
            description = "Find the highest sustainable rate. Each round sends the number of changes given by"
                    + " --changes, at a rate 25 percent above the previous round."
                    + " The search stops when a change fails or is refused, or when the backlog grows.")
    private boolean findRate;

    @Option(
            names = "--fhir",
            paramLabel = "CLIENTS",
            description = "Instead of sending at a steady rate, create Observations through /fhir with this many"
                    + " concurrent clients. Compare their throughput with that of changes sent to /v1/cards.")
    private Optional<Integer> fhirClients = Optional.empty();

    @Option(
            names = "--seconds",
            paramLabel = "SECONDS",
            description = "With --fhir, measure only creates, for this long, and report their number every second."
                    + " The clients retry while the service is unavailable, which can prolong the run by"
                    + " three minutes. --warm-up then counts seconds (default: 0).")
    private Optional<Integer> seconds = Optional.empty();

    @Option(
            names = "--import",
            paramLabel = "FOLDER",
            description = "Instead of sending at a steady rate, import copies of the Synthea patients in this folder."
                    + " Warning: with --dir, this writes invented patients to that consortium permanently."
                    + " The options --changes and --warm-up then count resources, and --fhir sets the number of"
                    + " clients (default: " + IMPORT_CLIENTS + ").")
    private Optional<Path> importFolder = Optional.empty();

    @Option(
            names = "--claims",
            description = "With --import, also import the patients' claims, claim responses and coverage. Each resource"
                    + " is sent by the organization responsible for it.")
    private boolean claims;

    @Option(
            names = "--reads",
            description = "Instead of sending changes, measure the latency of patient searches, charts, summaries and"
                    + " work lists. Use it with --dir on a consortium that has patients, or after --import.")
    private boolean reads;

    @Option(
            names = "--organizations",
            paramLabel = "N",
            description = "Number of organizations to start, from 5 to 400. One fifth are billing offices and"
                    + " one fifth are insurers. Five organizations sign batches, and each card has four"
                    + " parties. Default: five organizations that are all parties to every card.")
    private Optional<Integer> organizations = Optional.empty();

    @Option(
            names = "--dir",
            paramLabel = "DIR",
            description = "Directory of a running consortium, which permanently keeps the invented patients that the"
                    + " command writes. Default: start one for the measurement.")
    private Path directory;

    @Option(
            names = "--real-ledger",
            description = "Start the consortium on a real BigchainDB node, and first measure a baseline with one"
                    + " change per transaction.")
    private boolean realLedger;

    @Option(
            names = "--process",
            paramLabel = "PID",
            description = "Also count the CPU time of the process with this ID. Can be repeated. The processes of"
                    + " 'up' are counted without this option.")
    private List<Long> processes = new ArrayList<>();

    private Optional<ImportWorkload> importWorkload = Optional.empty();

    @Override
    protected int run(Console console) throws Exception {
        LoadSettings settings = settings();
        processes.stream()
                .filter(pid -> ProcessHandle.of(pid).isEmpty())
                .forEach(pid ->
                        console.note("ignoring --process %d, because no such process is running".formatted(pid)));
        importWorkload = importFolder.map(this::readPatients);
        if (directory != null) {
            if (realLedger) {
                throw CommandFailure.usage("use either --real-ledger or --dir, not both");
            }
            if (organizations.isPresent()) {
                throw CommandFailure.usage("use either --organizations or --dir, not both");
            }
            return measureRunningConsortium(console, settings);
        }
        FoundingTerms founders = founders();
        Path tempDirectory = Files.createTempDirectory("countersign-load-");
        ConsortiumDirectoryLayout files = new ConsortiumDirectoryLayout(tempDirectory);
        LogConfigurator.logTo(files.log(), parent.verbose());
        try {
            return realLedger
                    ? runOnRealLedger(console, settings, files, founders)
                    : runLocally(console, settings, files, founders);
        } finally {
            LogConfigurator.quiet(false);
            PathUtils.deleteDirectory(tempDirectory);
        }
    }

    private int measureRunningConsortium(Console console, LoadSettings settings) throws Exception {
        ConsortiumDirectoryLayout files = new ConsortiumDirectoryLayout(directory);
        if (!Files.exists(files.addresses())) {
            throw CommandFailure.unreachable(
                    "no consortium has been started in %s; choose another directory with --dir".formatted(directory),
                    null);
        }
        try {
            return measure(console, settings, files, Optional.empty());
        } catch (ConnectException unavailable) {
            throw CommandFailure.unreachable(
                    "cannot reach the consortium: %s; if it is stopped, run: countersign up --dir %s"
                            .formatted(unavailable.getMessage(), directory),
                    unavailable);
        }
    }

    private FoundingTerms founders() {
        try {
            return organizations.map(TrialTerms::ofSize).orElseGet(FoundingTerms::localExample);
        } catch (IllegalArgumentException invalid) {
            throw CommandFailure.usage("invalid value for --organizations: " + invalid.getMessage());
        }
    }

    private int runLocally(
            Console console, LoadSettings settings, ConsortiumDirectoryLayout files, FoundingTerms founders)
            throws Exception {
        LocalConsortiumSettings local = new LocalConsortiumSettings(files, LocalPorts.free(), founders);
        try (LocalConsortium running = LocalConsortiumStarter.start(console, local)) {
            return measure(console, settings, running.files(), Optional.empty());
        }
    }

    /**
     * Runs the load test twice against a real BigchainDB node: first with one change per transaction, then with
     * batches.
     */
    private int runOnRealLedger(
            Console console, LoadSettings settings, ConsortiumDirectoryLayout files, FoundingTerms founders)
            throws Exception {
        try (TemporaryBigchainDbNode ledger = TemporaryBigchainDbNode.start(files.ledger(), console)) {
            processes.addAll(ledger.processes());
            LoadResult single;
            try (LocalConsortium running =
                            LocalConsortiumStarter.start(console, localSettings(ledger, files, founders, ONE_BY_ONE));
                    DemoClientSession demoSession = new DemoClientSession(running.files())) {
                console.note("measuring the baseline: one change per ledger transaction, without batching");
                single =
                        warmedUpRun(console, settings.scaledDown(), demoSession).measure();
            }
            try (LocalConsortium running =
                    LocalConsortiumStarter.start(console, localSettings(ledger, files, founders, BATCHES))) {
                console.note("batches");
                return measure(console, settings, running.files(), Optional.of(single));
            }
        }
    }

    private static LocalConsortiumSettings localSettings(
            TemporaryBigchainDbNode ledger,
            ConsortiumDirectoryLayout files,
            FoundingTerms founders,
            Map<String, String> validator) {
        return new LocalConsortiumSettings(
                files, LocalPorts.free(), founders, Optional.of(ledger.address()), validator);
    }

    private LoadRun warmedUpRun(Console console, LoadSettings settings, DemoClientSession demoSession)
            throws Exception {
        LoadRun run = new LoadRun(
                demoSession.clients(),
                demoSession.listenAsAuthors(),
                console,
                settings,
                MeasuredProcesses.of(processes, demoSession.clients().files()));
        run.warmUp();
        return run;
    }

    /**
     * Runs the load test, prints the results and returns the exit code.
     *
     * @param single the baseline to compare with, if any: the result of an earlier run that wrote each change in its
     *     own ledger transaction
     */
    private int measure(
            Console console, LoadSettings settings, ConsortiumDirectoryLayout files, Optional<LoadResult> single)
            throws Exception {
        try (DemoClientSession demoSession = new DemoClientSession(files)) {
            if (importWorkload.isPresent() || reads) {
                importAndRead(console, settings, demoSession);
                return ExitCode.OK;
            }
            if (seconds.isPresent()) {
                measureTimedCreates(console, settings, demoSession);
                return ExitCode.OK;
            }
            console.line(("%,d changes of %,d bytes across %,d cards, %s distribution, %.0f changes/s, signature"
                            + " provider %s, %d processors")
                    .formatted(
                            changes,
                            bytes,
                            cards,
                            distribution,
                            rate,
                            Ed25519.preferred().provider(),
                            Runtime.getRuntime().availableProcessors()));
            if (fhirClients.isPresent()) {
                fhirBenchmark(console, settings, demoSession)
                        .run(fhirClients.get(), MeasuredProcesses.of(processes, files));
                return ExitCode.OK;
            }
            LoadRun run = warmedUpRun(console, settings, demoSession);
            Optional<LoadResult> result = findRate ? run.findHighestRate() : Optional.of(run.measure());
            result.ifPresent(best -> {
                best.lines().forEach(console::line);
                single.ifPresent(before -> console.line(best.comparedTo(before)));
            });
            return result.filter(LoadResult::isSustained).isPresent() ? ExitCode.OK : ExitCode.NO;
        }
    }

    private void measureTimedCreates(Console console, LoadSettings settings, DemoClientSession demoSession) {
        fhirBenchmark(console, settings, demoSession)
                .runTimed(
                        fhirClients.orElseThrow(),
                        Duration.ofSeconds(isGiven("--warm-up") ? warmUp : 0),
                        Duration.ofSeconds(seconds.orElseThrow()),
                        MeasuredProcesses.of(processes, demoSession.clients().files()));
    }

    private static FhirThroughputBenchmark fhirBenchmark(
            Console console, LoadSettings settings, DemoClientSession demoSession) {
        demoSession.listenAsAuthors();
        return new FhirThroughputBenchmark(demoSession.clients(), console, settings);
    }

    private boolean isGiven(String option) {
        return spec.commandLine().getParseResult().hasMatchedOption(option);
    }

    private void checkSeconds(int value) {
        if (value < 1 || fhirClients.isEmpty()) {
            throw CommandFailure.usage("--seconds must be at least 1, and requires --fhir");
        }
        for (String option : List.of("--changes", "--import", "--reads", "--find-rate")) {
            if (isGiven(option)) {
                throw CommandFailure.usage("use either --seconds or " + option + ", not both");
            }
        }
    }

    private void importAndRead(Console console, LoadSettings settings, DemoClientSession demoSession) throws Exception {
        if (importWorkload.isPresent()) {
            new ImportBenchmark(demoSession.clients(), console, fhirClients.orElse(IMPORT_CLIENTS))
                    .run(
                            importWorkload.get(),
                            settings,
                            MeasuredProcesses.of(
                                    processes, demoSession.clients().files()));
        }
        if (reads) {
            new ReadBenchmark(demoSession.clients(), console).run();
        }
    }

    private ImportWorkload readPatients(Path folder) {
        if (findRate || realLedger) {
            throw CommandFailure.usage("--import cannot be combined with --find-rate or --real-ledger");
        }
        try {
            return claims ? ImportWorkload.readWithClaims(folder) : ImportWorkload.read(folder);
        } catch (IOException unreadable) {
            throw CommandFailure.usage("cannot read the patients in " + folder + ": " + unreadable, unreadable);
        } catch (IllegalArgumentException invalid) {
            throw CommandFailure.usage(invalid.getMessage());
        }
    }

    private LoadSettings settings() {
        seconds.ifPresent(this::checkSeconds);
        if (reads && (findRate || (directory == null && importFolder.isEmpty()))) {
            throw CommandFailure.usage("--reads requires --dir or --import, and cannot be combined with --find-rate");
        }
        if (claims && importFolder.isEmpty()) {
            throw CommandFailure.usage("--claims requires --import");
        }
        if (fhirClients.filter(clients -> clients < 1).isPresent()) {
            throw CommandFailure.usage("the number of clients for --fhir must be at least 1");
        }
        try {
            return new LoadSettings(changes, warmUp, cards, rate, bytes, distribution);
        } catch (IllegalArgumentException invalid) {
            throw CommandFailure.usage(invalid.getMessage());
        }
    }
}
