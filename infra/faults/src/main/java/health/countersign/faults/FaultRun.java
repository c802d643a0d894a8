package health.countersign.faults;

import health.countersign.app.consortium.ProgramKind;
import health.countersign.domain.OrganizationId;
import health.countersign.faults.evidence.EvidenceCollector;
import health.countersign.faults.harness.FaultInjector;
import health.countersign.faults.harness.LossInjector;
import health.countersign.faults.harness.SystemUnderTest;
import health.countersign.faults.invariant.InvariantChecker;
import health.countersign.faults.invariant.LedgerSignatureInvariantChecker;
import health.countersign.faults.invariant.Violation;
import health.countersign.faults.load.AmendmentWorkload;
import health.countersign.faults.load.ChangeWorkload;
import health.countersign.faults.load.PostLossWorkload;
import health.countersign.faults.load.PrivacyWorkload;
import health.countersign.faults.load.RecordingEventSubscriber;
import health.countersign.faults.load.ReplicaFailoverClient;
import health.countersign.faults.load.SentChange;
import health.countersign.faults.plan.DataLossKind;
import health.countersign.faults.plan.FaultPlan;
import health.countersign.faults.plan.PlannedFault;
import health.countersign.lab.attack.ScenarioRoleSelector;
import io.vertx.core.Future;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * One fault injection test, determined by a random seed. It sends changes while it injects faults and amends the
 * consortium document. It then repairs all faults, waits until every change has an outcome, and checks the invariants.
 */
final class FaultRun {
    private final SystemUnderTest system;
    private final List<OrganizationId> medical;
    private final FaultPlan plan;
    private final RunSettings settings;
    private final Consumer<String> progress;

    FaultRun(SystemUnderTest system, long seed, RunSettings settings, Consumer<String> progress) {
        this.system = system;
        this.medical = new ScenarioRoleSelector(system.folder().consortium().document()).medical();
        this.plan = FaultPlan.of(
                seed,
                settings.changes(),
                intersection(system.shared().supportedFaults(), settings.faults()),
                intersection(system.shared().losses(), settings.losses()));
        this.settings = settings;
        this.progress = progress;
    }

    private static <T> Set<T> intersection(Set<T> possible, Set<T> wanted) {
        return possible.stream().filter(wanted::contains).collect(Collectors.toSet());
    }

    /**
     * Executes the run and blocks until it is complete.
     *
     * @param evidence the directory for the files that the invariant checks read
     */
    RunResult run(Path evidence) throws IOException, InterruptedException {
        long startNanos = System.nanoTime();
        try (ReplicaFailoverClient replicas = new ReplicaFailoverClient(system)) {
            List<RecordingEventSubscriber> subscribers = subscribe(replicas);
            EvidenceCollector collector = new EvidenceCollector(system, evidence);
            PrivacyWorkload privacyWorkload = new PrivacyWorkload(system.vertx(), replicas, medical, progress);
            List<SentChange> submissions = new ArrayList<>(drive(replicas, privacyWorkload));
            privacyWorkload.awaitReceipts();
            boolean settled = awaitQuiescence(replicas, submissions, subscribers);
            Deque<DataLossKind> losses = new ArrayDeque<>(plan.losses());
            while (settled && !losses.isEmpty()) {
                if (losses.peek() == DataLossKind.LOSE_KAFKA) {
                    collector.writeOutcomesBeforeLoss();
                }
                submissions.addAll(injectLoss(replicas, losses.remove(), cards(submissions)));
                settled = awaitQuiescence(replicas, submissions, subscribers);
            }
            subscribers.forEach(RecordingEventSubscriber::close);
            privacyWorkload.awaitReceipts();
            privacyWorkload.awaitKeyRecovery();
            collector.collectViews(replicas, privacyWorkload.markers());
            writeEvidence(collector, replicas, submissions, subscribers);
            List<Violation> violations = checkInvariants(evidence);
            if (!settled) {
                violations.add(new Violation(
                        "I10",
                        "all injected faults were repaired, but some services or subscribers still do not know"
                                + " the outcome of every change"));
            }
            return new RunResult(plan, submissions, violations, (System.nanoTime() - startNanos) / 1_000_000);
        }
    }

    static List<Violation> checkInvariants(Path evidence) throws IOException, InterruptedException {
        List<Violation> violations = new ArrayList<>(InvariantChecker.check(evidence));
        violations.addAll(LedgerSignatureInvariantChecker.check(evidence));
        return violations;
    }

    private List<RecordingEventSubscriber> subscribe(ReplicaFailoverClient replicas) {
        List<URI> notifications = system.programs().of(ProgramKind.NOTIFICATION).stream()
                .map(running -> running.api())
                .toList();
        List<OrganizationId> entitled = medical; // medical organizations are entitled to see all changes
        List<RecordingEventSubscriber> subscribers = new ArrayList<>();
        for (int n = 0; n < notifications.size(); n++) {
            OrganizationId organization = entitled.get(n % entitled.size());
            List<URI> rotated = new ArrayList<>(notifications);
            Collections.rotate(rotated, n);
            subscribers.add(RecordingEventSubscriber.follow(
                    system.vertx(), organization, rotated, () -> replicas.token(organization)));
        }
        return subscribers;
    }

    private List<SentChange> drive(ReplicaFailoverClient replicas, PrivacyWorkload privacyWorkload) {
        Deque<PlannedFault> pendingFaults = new ArrayDeque<>(plan.faults());

        List<SentChange> submissions;
        OrganizationId rotatingMember = medical.get(Math.floorMod(plan.seed(), medical.size()));
        try (FaultInjector injector = new FaultInjector(system, plan.seed(), progress);
                privacyWorkload;
                AmendmentWorkload amender =
                        new AmendmentWorkload(system, replicas, rotatingMember, plan.seed(), progress)) {
            privacyWorkload.start();
            ChangeWorkload driver = new ChangeWorkload(system.vertx(), replicas, medical, plan.seed(), sent -> {
                Future<Void> injected = Future.succeededFuture();
                while (!pendingFaults.isEmpty() && pendingFaults.peek().at() <= sent) {
                    injected = injector.inject(pendingFaults.remove());
                }
                return Future.all(injected, amender.advanceTo((double) sent / settings.changes()))
                        .mapEmpty();
            });
            submissions = driver.run(settings.cards(), settings.changes()).await();
            progress.accept("%d changes sent, %d of them acknowledged"
                    .formatted(
                            submissions.size(),
                            submissions.stream()
                                    .filter(s -> s.change().isPresent())
                                    .count()));
        }
        List<SentChange> all = new ArrayList<>(submissions);
        all.addAll(
                new ChangeWorkload(system.vertx(), replicas, medical, plan.seed() + 1, sent -> Future.succeededFuture())
                        .run(settings.cards() / 4 + 1, settings.cards())
                        .await());
        return all;
    }

    /**
     * Injects a permanent data loss, such as a deleted database, while no change is in flight. Returns the changes sent
     * during and after the loss.
     */
    private List<SentChange> injectLoss(ReplicaFailoverClient replicas, DataLossKind loss, Set<String> cards) {
        progress.accept(loss.name());
        PostLossWorkload workload = PostLossWorkload.read(system.vertx(), replicas, medical, cards);
        new LossInjector(system, workload, progress).inject(loss, Math.floorMod(plan.seed(), Short.MAX_VALUE));
        progress.accept("all services are available again; sending more changes to %d cards".formatted(cards.size()));
        workload.sendAfterLoss(loss);
        return workload.submissions();
    }

    private boolean awaitQuiescence(
            ReplicaFailoverClient replicas, List<SentChange> submissions, List<RecordingEventSubscriber> subscribers) {
        boolean settled = new QuiescenceWaiter(system.vertx(), replicas).await(submissions, subscribers);
        progress.accept(
                settled
                        ? "the system has settled: every service and subscriber knows the outcome of each change"
                        : "the system did not settle: a service or subscriber still lacks the outcome of a change");
        return settled;
    }

    private static Set<String> cards(List<SentChange> submissions) {
        return submissions.stream()
                .filter(submission -> submission.change().isPresent())
                .map(SentChange::card)
                .collect(Collectors.toSet());
    }

    private void writeEvidence(
            EvidenceCollector collector,
            ReplicaFailoverClient replicas,
            List<SentChange> submissions,
            List<RecordingEventSubscriber> subscribers)
            throws IOException, InterruptedException {
        collector.writeSubmissions(submissions);
        collector.writeStreams(subscribers);
        Set<String> cards = cards(submissions);
        collector.collectHistories(replicas, cards);
        collector.writeShared();
        collector.writePack(cards);
    }
}
