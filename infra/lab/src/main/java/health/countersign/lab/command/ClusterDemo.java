package health.countersign.lab.command;

import health.countersign.app.console.Console;
import health.countersign.app.consortium.ConsortiumDirectoryLayout;
import health.countersign.app.consortium.ProgramAddresses;
import health.countersign.app.consortium.ProgramPorts;
import health.countersign.consortium.keys.FoundingTerms;
import health.countersign.lab.cluster.ClusterConsortiumProvisioner;
import health.countersign.lab.cluster.ConsortiumProcessRunner;
import health.countersign.lab.cluster.LocalInfrastructureCluster;
import health.countersign.lab.demo.DemoRun;
import health.countersign.lab.demo.DemoSettings;
import health.countersign.lab.local.ConsortiumConnectionInfo;
import health.countersign.lab.local.FeatureEnabler;
import health.countersign.lab.local.LocalPorts;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.function.Consumer;

/** Runs the demo on a real cluster, with each program in a separate process. */
final class ClusterDemo {
    private final Console console;
    private final Path directory;
    private final ConsortiumDirectoryLayout files;
    private final ConsortiumProcessRunner programs;
    private final ClusterOptions size;
    private final Consumer<ConsortiumConnectionInfo> afterwards;

    /**
     * Creates a demo for the cluster in the given directory.
     *
     * @param afterwards receives the consortium's connection details at the end of the demo, while the consortium is
     *     still running
     */
    ClusterDemo(Console console, Path directory, ClusterOptions size, Consumer<ConsortiumConnectionInfo> afterwards) {
        this.console = console;
        this.directory = directory;
        this.files = new ConsortiumDirectoryLayout(directory.resolve("consortium"));
        this.programs = new ConsortiumProcessRunner(files.log().getParent());
        this.size = size;
        this.afterwards = afterwards;
    }

    /**
     * Runs the demo. If the cluster was already running, it is left running afterward. If the cluster was started for
     * the demo, it is stopped.
     *
     * @param killHalfWay whether to kill a ledger node and a broker when half of the changes have completed
     * @return whether all checks passed
     */
    boolean run(DemoSettings settings, boolean killHalfWay) throws Exception {
        boolean wasRunning = LocalInfrastructureCluster.find(directory)
                .filter(LocalInfrastructureCluster::isRunning)
                .isPresent();
        DemoRun run = new DemoRun(console, settings);
        LocalInfrastructureCluster cluster = size.up(directory, console);
        ShutdownHook stop = ShutdownHook.of(() -> stop(cluster, wasRunning));
        try {
            return runOn(run, cluster, killHalfWay ? () -> kill(cluster) : () -> {});
        } finally {
            stop.runOnce();
        }
    }

    private void stop(LocalInfrastructureCluster cluster, boolean wasRunning) {
        programs.close();
        if (!wasRunning) {
            console.note("stopping the cluster");
            cluster.down();
        }
    }

    private boolean runOn(DemoRun run, LocalInfrastructureCluster cluster, Runnable halfWay) throws Exception {
        ProgramPorts ports = LocalPorts.anyFree();
        ClusterConsortiumProvisioner consortium = ClusterConsortiumProvisioner.prepare(
                cluster,
                files,
                FoundingTerms.localExample().withLanes(2),
                ports,
                step -> console.note("prepared " + step));
        programs.start(consortium.folder(), ports, program -> console.note("started " + program));
        console.line("%d programs are running, each in its own process; logs in %s"
                .formatted(programs.running().size(), files.log().getParent()));
        ConsortiumConnectionInfo running = new ConsortiumConnectionInfo(
                files,
                consortium.folder().consortium(),
                ProgramAddresses.read(files.addresses()),
                consortium.operator());
        console.stalls()
                .during("the protocol features", Executors.callable(() -> FeatureEnabler.apply(files, console::note)));
        boolean passed = run.run(running, halfWay);
        afterwards.accept(running);
        return passed;
    }

    /** Kills a ledger node and a broker abruptly, as a power failure would. Neither is restarted. */
    private void kill(LocalInfrastructureCluster cluster) {
        int node = cluster.ledger().nodes().size() - 1;
        List<Integer> brokers = cluster.kafka().brokers();
        int broker = brokers.get(brokers.size() - 1);
        console.note(
                "half of the changes have completed: killing ledger node %d and broker %d".formatted(node + 1, broker));
        cluster.ledger().node(node).kill();
        cluster.kafka().kill(broker);
    }
}
