package health.countersign.faults;

import health.countersign.app.console.LogConfigurator;
import health.countersign.faults.harness.SystemUnderTest;
import health.countersign.faults.invariant.Violation;
import health.countersign.faults.plan.DataLossKind;
import health.countersign.faults.plan.FaultKind;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.LongStream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Runs a fault injection campaign against a consortium that it starts itself. */
@Command(
        name = "faults",
        mixinStandardHelpOptions = true,
        description = {
            "Runs fault injection tests against a consortium.",
            "The command starts a consortium on this machine with two replicas of every program, and"
                    + " sends changes to many cards. Meanwhile it injects the faults that the seed selects:"
                    + " programs are killed, paused and disconnected, and messages are delayed, duplicated and"
                    + " corrupted. It then repairs all faults and checks the invariants.",
            "Seeds whose results are already recorded in the directory's journal.jsonl are skipped."
        },
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            "0:No invariant was violated.",
            "1:Invariants were violated. The output lists the violations.",
            "2:Invalid usage."
        })
public final class FaultsMain implements Callable<Integer> {
    @Spec
    private CommandSpec spec;

    @Option(
            names = "--from",
            defaultValue = "1",
            paramLabel = "SEED",
            description = "Random seed of the first run (default: ${DEFAULT-VALUE}).")
    private long from;

    @Option(
            names = "--runs",
            defaultValue = "1",
            paramLabel = "N",
            description = "Number of runs, each with the next random seed (default: ${DEFAULT-VALUE}).")
    private int runs;

    @Option(
            names = "--changes",
            defaultValue = "500",
            paramLabel = "N",
            description = "Number of changes per run (default: ${DEFAULT-VALUE}).")
    private int changes;

    @Option(
            names = "--cards",
            defaultValue = "20",
            paramLabel = "N",
            description = "Number of cards per run (default: ${DEFAULT-VALUE}).")
    private int cards;

    @Option(
            names = "--faults",
            paramLabel = "FAULT",
            split = ",",
            description = "Kinds of fault to inject: ${COMPLETION-CANDIDATES}. Default: all.")
    private Set<FaultKind> faults = EnumSet.allOf(FaultKind.class);

    @Option(
            names = "--losses",
            paramLabel = "LOSS",
            split = ",",
            description = "Kinds of permanent data loss to choose from: ${COMPLETION-CANDIDATES}."
                    + " Each run injects two losses. Default: all.")
    private Set<DataLossKind> losses = EnumSet.allOf(DataLossKind.class);

    @Option(
            names = "--together",
            defaultValue = "10",
            paramLabel = "N",
            description = "Number of runs that reuse the same test consortium before a new consortium is created"
                    + " (default: ${DEFAULT-VALUE}).")
    private int together;

    @Option(
            names = "--cluster",
            description = "Run on three real Kafka brokers, four real ledger nodes and PostgreSQL instead of the"
                    + " embedded broker and ledger node. The prerequisites are the same as for 'countersign"
                    + " cluster up'.")
    private boolean cluster;

    @Option(
            names = "--judge",
            paramLabel = "DIR",
            description = "Check the invariants again on the files that an earlier run saved in DIR, instead of"
                    + " starting a new run.")
    private Path evidence;

    @Option(
            names = "--dir",
            defaultValue = "countersign-faults",
            paramLabel = "DIR",
            description = "Directory for the results and the collected files of each run (default: ${DEFAULT-VALUE}).")
    private Path directory;

    /** Runs the command and exits the JVM. */
    public static void main(String... arguments) {
        System.exit(new CommandLine(new FaultsMain()).execute(arguments));
    }

    @Override
    public Integer call() throws Exception {
        LogConfigurator.quiet(false);
        PrintWriter out = new PrintWriter(spec.commandLine().getOut(), true);
        if (evidence != null) {
            List<Violation> violations = FaultRun.checkInvariants(evidence);
            violations.forEach(violation -> out.println(violation.line()));
            out.printf("%d violations%n", violations.size());
            return violations.isEmpty() ? 0 : 1;
        }
        List<Long> seeds = LongStream.range(from, from + runs).boxed().toList();
        List<RunResult> results = new FaultCampaignRunner(
                        cluster
                                ? SystemUnderTest.InfrastructureKind.CLUSTER
                                : SystemUnderTest.InfrastructureKind.EMBEDDED,
                        directory,
                        new RunSettings(changes, cards, faults, losses),
                        together,
                        out::println)
                .run(seeds);
        long violations =
                results.stream().mapToLong(result -> result.violations().size()).sum();
        out.printf("%d runs, %d violations%n", results.size(), violations);
        return violations == 0 ? 0 : 1;
    }
}
