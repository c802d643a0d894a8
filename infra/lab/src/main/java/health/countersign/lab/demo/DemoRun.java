package health.countersign.lab.demo;

import health.countersign.app.console.Console;
import health.countersign.app.console.ProgressReporter;
import health.countersign.app.console.StallMonitor;
import health.countersign.app.records.FhirFileContents;
import health.countersign.app.records.SourceEntry;
import health.countersign.app.submit.FhirBulkImporter;
import health.countersign.app.verify.LedgerReport;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Section;
import health.countersign.lab.attack.AttackRunner;
import health.countersign.lab.attack.AttackToolkit;
import health.countersign.lab.attack.ConsortiumClients;
import health.countersign.lab.attack.MessageForger;
import health.countersign.lab.attack.ScenarioRoleSelector;
import health.countersign.lab.attack.TargetCard;
import health.countersign.lab.attack.TopicObserver;
import health.countersign.lab.local.ConsortiumConnectionInfo;
import health.countersign.platform.log.EventLog;
import health.countersign.platform.operations.WallClock;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/** Runs the demo against a running consortium. All methods are blocking. */
public final class DemoRun {
    private static final long TIMEOUT_SECONDS = 180;
    private static final Duration TIMEOUT = Duration.ofSeconds(TIMEOUT_SECONDS);

    private final Console console;
    private final DemoSettings settings;
    private final FhirFileContents records;

    /**
     * Creates the demo. This constructor reads the FHIR Bundles that the demo will send, so they are read before any
     * program is started.
     */
    public DemoRun(Console console, DemoSettings settings) {
        this.console = console;
        this.settings = settings;
        this.records = DemoBundleLoader.read(settings.input());
        records.failures().forEach(failure -> console.note("cannot read input: " + failure.text()));
        records.ignored().forEach(part -> console.note("skipped input: " + part));
        records.notes().forEach(console::note);
    }

    /**
     * Sends the patient records, runs the attacks, verifies the ledger and prints a report.
     *
     * @param atMidpoint an action to run halfway through, such as killing a broker. It runs on another thread when half
     *     of the FHIR entries have an outcome.
     * @return whether the demo succeeded
     */
    public boolean run(ConsortiumConnectionInfo consortium, Runnable atMidpoint) throws Exception {
        List<SourceEntry> entries = records.entries();
        ScenarioRoleSelector roles =
                new ScenarioRoleSelector(consortium.consortium().document());
        console.line("%,d entries for %,d patients"
                .formatted(
                        entries.size(),
                        entries.stream().filter(SourceEntry::isPatient).count()));
        try (DemoClientSession session = new DemoClientSession(consortium.files())) {
            ConsortiumClients clients = session.clients();
            LedgerReport before = await("the ledger node to return the lanes", clients.audit());
            long start = System.nanoTime();
            FhirBulkImporter.Result submitted = submit(clients, entries, atMidpoint);
            Duration importTime = Duration.ofNanos(System.nanoTime() - start);
            List<String> faults = faults(consortium, clients, submitted, importTime);
            EventLog log = EventLog.open(clients.vertx(), consortium.kafka(), new SimpleMeterRegistry());
            AttackRunner attacks = new AttackRunner();
            AttackRunner.Report attackReport = runAttacks(session, roles, log, attacks);
            log.close().await();
            faults.addAll(checkLanesAfterAttacks(clients, roles));
            console.line("verifying every lane in a new process, using only the ledger and the consortium file");
            LedgerReport verified = console.stalls()
                    .during(
                            "the verification process to read the ledger",
                            () -> LedgerVerificationProcess.run(consortium.files(), consortium.addresses()));
            DemoReport report = new DemoReport(
                    ImportedEntryCounts.of(entries.size(), submitted),
                    DemoReport.Load.of(submitted, importTime.toNanos() / 1e9),
                    attackReport,
                    attacks.flawedChange(),
                    before,
                    verified,
                    settings.allowRefused(),
                    faults);
            console.line("");
            report.lines().forEach(console::line);
            return report.isSuccessful();
        }
    }

    /**
     * Returns a message for each problem with the import. There are two kinds of problem:
     *
     * <ul>
     *   <li>An input could not be read.
     *   <li>The importer and the REST API report different statuses for a change.
     * </ul>
     */
    private List<String> faults(
            ConsortiumConnectionInfo consortium,
            ConsortiumClients clients,
            FhirBulkImporter.Result submitted,
            Duration importTime)
            throws Exception {
        List<OrganizationId> organizations =
                List.copyOf(consortium.addresses().services().keySet());
        new CatchUpWaiter(clients, console.stalls()).await(organizations, TIMEOUT.plus(importTime));
        OutcomeCrossCheck check = new OutcomeCrossCheck(clients, organizations);
        List<String> faults = new ArrayList<>(console.stalls()
                .during(
                        "the organizations to report the status of each change",
                        () -> check.differences(submitted.results()).await()));
        records.failures().forEach(failure -> faults.add("cannot read input: " + failure.text()));
        return faults;
    }

    /** Returns a message for each lane that no longer commits changes. */
    private List<String> checkLanesAfterAttacks(ConsortiumClients clients, ScenarioRoleSelector roles)
            throws Exception {
        Future<List<Integer>> dead = new LaneLivenessCheck(clients, roles).findDeadLanes();
        return await("the validator to commit a change on each lane", dead).stream()
                .map("lane %d did not commit any change after the attacks"::formatted)
                .toList();
    }

    private <T> T await(String goal, Future<T> result) throws Exception {
        return console.stalls().during(goal, () -> result.await(TIMEOUT_SECONDS, TimeUnit.SECONDS));
    }

    private FhirBulkImporter.Result submit(ConsortiumClients clients, List<SourceEntry> entries, Runnable atMidpoint) {
        int total = entries.size();
        try (ProgressReporter progress = new MidpointTrigger(console.progress("entries", total), total, atMidpoint)) {
            return newImport(clients, settings.inFlight(), progress, console.stalls())
                    .run(entries);
        }
    }

    static FhirBulkImporter newImport(
            ConsortiumClients clients, int concurrency, ProgressReporter progress, StallMonitor stalls) {
        ScenarioRoleSelector roles =
                new ScenarioRoleSelector(clients.consortium().document());
        Function<Section, OrganizationId> authors = section -> switch (section) {
            case BILLING -> roles.billing();
            case INSURANCE -> roles.insurance();
            case IDENTITY, MEDICAL, CONSENT -> roles.author();
        };
        return new FhirBulkImporter(
                clients.vertx(),
                clients.members()::of,
                new FhirBulkImporter.Settings(authors, "?reason=demo", TIMEOUT, concurrency),
                progress,
                stalls);
    }

    private AttackRunner.Report runAttacks(
            DemoClientSession session, ScenarioRoleSelector roles, EventLog log, AttackRunner attacks)
            throws Exception {
        ConsortiumClients clients = session.clients();
        console.line("running attacks through HTTP, Kafka topics and the ledger API:");
        TopicObserver observer = await(
                "Kafka to return the topics",
                TopicObserver.watch(log, clients.consortium().document().lanes()));
        try {
            TargetCard victim =
                    await(roles.author() + " to commit the card for the attacks", TargetCard.create(clients, roles));
            AttackToolkit context = new AttackToolkit(
                    clients,
                    roles,
                    log,
                    new MessageForger(clients, session.currentEpoch(), WallClock.system()),
                    observer,
                    victim);
            return attacks.run(context, console.stalls(), (attack, result) -> {
                console.line("  %-11s %s".formatted(result.blocked() ? "blocked" : "NOT BLOCKED", attack.name()));
                console.line("              tried:    " + attack.description());
                if (!result.blocked()) {
                    console.line("              expected: " + attack.expectation());
                }
                console.line("              observed: " + result.reason());
            });
        } finally {
            observer.close().await();
        }
    }
}
