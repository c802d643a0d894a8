package health.countersign.faults.harness;

import health.countersign.app.consortium.ProgramKind;
import health.countersign.domain.OrganizationId;
import health.countersign.faults.plan.DataLossKind;
import health.countersign.lab.cluster.ConsortiumProcessRunner.RunningProcess;
import health.countersign.lab.cluster.ProgramProcess;
import health.countersign.platform.log.KafkaSettings;
import health.countersign.platform.log.Topics;
import health.countersign.platform.operations.WallClock;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apache.commons.io.function.IOConsumer;
import org.apache.commons.io.function.Uncheck;
import org.apache.kafka.common.TopicPartition;

/** Injects a permanent data loss into the system under test and restarts the programs. The methods block. */
public record LossInjector(SystemUnderTest system, LossScenarioChangeSender traffic, Consumer<String> progress) {
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(40);

    /**
     * The simulated downtime of a validator. It is long enough for Kafka to remove the tombstones (deletion markers)
     * from the validators' changelog topics.
     */
    private static final Duration ABSENCE = Duration.ofDays(8);

    /**
     * The file name suffix of a validator's marker file. The marker file records which Kafka Streams changelog the
     * validator's local state was built from, and when that state was last up to date.
     */
    private static final String MARKER_SUFFIX = ".changelog";

    /** How long a test change may wait for approvals while its reviewers are paused. */
    private static final Duration QUORUM_DEADLINE = Duration.ofSeconds(30);

    /**
     * Injects the data loss, and blocks until all programs are ready again.
     *
     * @param target selects the affected validator or organization; it is taken modulo the number of candidates
     */
    public void inject(DataLossKind loss, int target) {
        ProcessSupervisor supervisor = new ProcessSupervisor(system.programs().running(), progress);
        system.lost().add(loss);
        switch (loss) {
            case LONG_ABSENCE -> simulateLongAbsence(target);
            case LOSE_VALIDATOR_STATE -> loseValidatorState();
            case LOSE_VIEW -> loseView(target);
            case LOSE_KAFKA -> loseKafka();
        }
        supervisor.awaitReady();
    }

    /**
     * Simulates a long outage of one validator, in these steps:
     *
     * <ol>
     *   <li>The validator stops while changes are waiting for approvals.
     *   <li>Those changes are committed while the validator is down, and their deadline passes.
     *   <li>Kafka drops the changelog tombstones that marked the changes as finished.
     *   <li>The validator restarts with its outdated local state.
     * </ol>
     */
    private void simulateLongAbsence(int target) {
        List<RunningProcess> validators = system.programs().of(ProgramKind.VALIDATOR);
        RunningProcess absent = validators.get(target % validators.size());
        List<RunningProcess> others = new ArrayList<>(validators);
        others.remove(absent);
        List<FaultTarget> reviewers = reviewers();
        Map<TopicPartition, Long> before = new StreamsChangelogTopics(system).endOffsets();
        FaultTarget.all(reviewers, FaultTarget::pause);
        Instant deadline = WallClock.system().instant().plus(QUORUM_DEADLINE);
        new StreamsChangelogTopics(system).awaitRecordsFor(before, traffic.sendChanges(QUORUM_DEADLINE));
        absent.process().process().terminate(STOP_TIMEOUT);
        FaultTarget.all(reviewers, FaultTarget::resume);
        traffic.awaitOutcomes();
        new StreamsChangelogTopics(system).purgeTombstones(before, traffic);
        backdate(stateDirectory(absent));
        system.vertx()
                .timer(Math.max(
                        1,
                        Duration.between(WallClock.system().instant(), deadline).toMillis()))
                .await();
        // Stop the other validators, so that the restarted validator is the first to process the lanes.
        others.forEach(each -> each.process().process().kill());
        absent.process().restart();
        absent.process().awaitReady();
        others.forEach(each -> each.process().restart());
    }

    /**
     * Returns the services of all organizations except the one that authors the test changes. While these services are
     * paused, no change can be approved.
     */
    private List<FaultTarget> reviewers() {
        return system.programs().of(ProgramKind.SERVICE).stream()
                .filter(each -> !each.organization().equals(traffic.author()))
                .map(each -> FaultTarget.of(each.process()))
                .toList();
    }

    private void loseValidatorState() {
        List<RunningProcess> validators = system.programs().of(ProgramKind.VALIDATOR);
        validators.forEach(each -> each.process().process().kill());
        validators.forEach(each -> clear(stateDirectory(each)));
        new StreamsChangelogTopics(system).delete();
        validators.forEach(each -> each.process().restart());
    }

    private void loseView(int target) {
        List<OrganizationId> organizations = system.programs().of(ProgramKind.SERVICE).stream()
                .map(RunningProcess::organization)
                .distinct()
                .toList();
        OrganizationId organization = organizations.get(target % organizations.size());
        progress.accept("deleting the database of " + organization);
        List<ProgramProcess> replicas = system.programs().of(ProgramKind.SERVICE).stream()
                .filter(each -> each.organization().equals(organization))
                .map(RunningProcess::process)
                .toList();
        replicas.forEach(each -> each.process().kill());
        all(system.files().view(organization), LossInjector::deleteView);
        replicas.forEach(ProgramProcess::restart);
    }

    private void loseKafka() {
        List<ProgramProcess> programs = system.programs().running();
        programs.forEach(each -> each.process().kill());
        for (FaultTarget broker : system.shared().brokers()) {
            broker.kill().run();
            clear(system.files().kafka());
            broker.restart().run();
            broker.awaitReady().run();
        }
        KafkaSettings operator = KafkaSettings.at(
                system.shared().operator().client().get("bootstrap.servers").toString());
        Topics.create(
                        system.vertx(),
                        operator,
                        system.folder().consortium().document().lanes())
                .await();
        programs.forEach(ProgramProcess::restart);
    }

    /** Returns the directory of a validator's local state. Each organization has at most one validator. */
    private Path stateDirectory(RunningProcess validator) {
        Path folder = system.files().organization(validator.organization());
        return Stream.of("validator", "validator-2")
                .map(folder::resolve)
                .filter(Files::isDirectory)
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("no validator state directory found in " + folder));
    }

    /**
     * Deletes one of an organization's database files, so that its service has to rebuild the data. Files of the access
     * audit log are skipped, because that log cannot be rebuilt.
     */
    private static void deleteView(Path path) throws IOException {
        if (Files.isRegularFile(path) && !path.getFileName().toString().startsWith("reads-of-")) {
            Files.delete(path);
        }
    }

    /** Deletes the contents of a directory but not the directory itself, which may be a mount point. */
    private static void clear(Path directory) {
        all(directory, path -> {
            if (!path.equals(directory)) {
                Files.delete(path);
            }
        });
    }

    private static void backdate(Path directory) {
        Instant then = WallClock.system().instant().minus(ABSENCE);
        all(directory, path -> {
            if (path.toString().endsWith(MARKER_SUFFIX)) {
                String topic = Files.readString(path).split(" ", 2)[0];
                Files.writeString(path, topic + " " + then.toEpochMilli());
            }
            Files.setLastModifiedTime(path, FileTime.from(then));
        });
    }

    /** Applies the action to every path under a directory, children before their parents. */
    @SuppressWarnings("StreamResourceLeak") // The check does not follow the stream through Uncheck.
    private static void all(Path directory, IOConsumer<Path> action) {
        try (Stream<Path> all = Uncheck.<Path, Stream<Path>>apply(Files::walk, directory)) {
            all.sorted(Comparator.reverseOrder()).forEach(action.asConsumer());
        }
    }
}
