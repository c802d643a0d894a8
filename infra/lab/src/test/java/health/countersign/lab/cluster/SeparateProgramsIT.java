package health.countersign.lab.cluster;

import static health.countersign.processes.Eventually.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import health.countersign.app.command.CommandResult;
import health.countersign.app.consortium.ConsortiumDirectoryLayout;
import health.countersign.app.consortium.ConsortiumSettingsWriter;
import health.countersign.app.consortium.InfrastructureEndpoints;
import health.countersign.app.consortium.InfrastructureEndpoints.LedgerAddress;
import health.countersign.app.consortium.ProgramAddresses;
import health.countersign.app.consortium.ProgramKind;
import health.countersign.app.consortium.ProgramPorts;
import health.countersign.client.Change;
import health.countersign.client.Response;
import health.countersign.consortium.keys.FoundingTerms;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.PolicyParser;
import health.countersign.domain.Role;
import health.countersign.domain.Section;
import health.countersign.domain.SectionAccessRules;
import health.countersign.kafka.CertificateAuthority;
import health.countersign.lab.ConsortiumFixtures;
import health.countersign.lab.LoggedWarnings;
import health.countersign.lab.attack.FhirSamples;
import health.countersign.lab.client.AcceptedChange;
import health.countersign.lab.demo.DemoClientSession;
import health.countersign.lab.leak.ConsortiumLeakCheck;
import health.countersign.lab.local.LocalPorts;
import health.countersign.lab.run.LabProgramKind;
import health.countersign.platform.access.Principal;
import health.countersign.platform.operations.WallClock;
import health.countersign.processes.FreePortAllocator;
import health.countersign.processes.TestPrerequisiteCheck;
import health.countersign.server.PrometheusScraperFixture;
import health.countersign.server.PrometheusScraperFixture.Target;
import io.vertx.core.Future;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.commons.io.function.Uncheck;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.opentest4j.TestAbortedException;

/**
 * Tests a consortium as hospitals deploy it: each program is a separate process, started from the folders that {@code
 * consortium init} creates. It also sends a patient record full of canaries (unique marker values) and checks that none
 * of them leaks. The same programs show that a start logs no warnings, and that the alerts and the dashboard query
 * metrics that exist.
 */
class SeparateProgramsIT {
    private static final OrganizationId AUTHOR = new OrganizationId("hospital-a");
    private static final OrganizationId BILLING = new OrganizationId("billing-office");

    @TempDir
    Path directory;

    private ConsortiumDirectoryLayout files;
    private ConsortiumSettingsWriter folder;
    private ProgramPorts ports;
    private ConsortiumLeakCheck leaks;

    @Test
    void commitsAcrossProcessesAndAfterValidatorRestart() throws Exception {
        createFolder();
        ProgramProcess broker = startShared(LabProgramKind.BROKER, folder.broker(), 0);
        ProgramProcess ledger = startShared(LabProgramKind.LEDGER, folder.ledger(), 1);
        try {
            ProgramProcess validator = changeAndKill(broker, ledger);
            ledger.stop();
            broker.stop();

            leaks.checkFiles();
            for (ProgramProcess program : List.of(broker, ledger, validator)) {
                assertThat(program.process().logTail(1)).contains("\"message\":\"stopped\"", "\"code\":0");
            }
        } finally {
            ledger.process().kill();
            broker.process().kill();
        }
    }

    /**
     * Commits some changes, kills the validator and submits another change. Then restarts the validator, waits for that
     * change to be committed, and returns the restarted validator.
     */
    private ProgramProcess changeAndKill(ProgramProcess broker, ProgramProcess ledger) throws Exception {
        try (ConsortiumProcessRunner programs = startPrograms(broker, ledger);
                DemoClientSession demoSession = new DemoClientSession(files)) {
            String patient = UUID.randomUUID().toString();
            AcceptedChange opened = await(ConsortiumFixtures.open(demoSession.clients(), AUTHOR, patient));
            String encounter = UUID.randomUUID().toString();
            await(ConsortiumFixtures.add(
                    demoSession.clients(), AUTHOR, opened.card(), FhirSamples.encounter(encounter, patient)));
            byte[] uncited = FhirSamples.claim(UUID.randomUUID().toString(), patient, encounter);
            await(ConsortiumFixtures.add(demoSession.clients(), BILLING, opened.card(), uncited));
            checkMonitoring(programs);
            leaks.send(demoSession.clients());
            leaks.checkResponses(demoSession.clients(), programs);

            ProgramProcess validator = programs.running().stream()
                    .filter(program -> program.name().endsWith("-validator"))
                    .findFirst()
                    .orElseThrow();
            validator.process().kill();
            Change finding = Change.of("finding").entry(FhirSamples.observation("weight", patient, 70));
            Future<Response> submitted = demoSession
                    .clients()
                    .members()
                    .submit(AUTHOR, opened.card(), finding, UUID.randomUUID().toString());
            await(submitted);
            validator.restart();
            await(ConsortiumFixtures.committed(demoSession.clients(), submitted));
            return validator;
        }
    }

    /** Adds a gateway, and checks the logs and the metrics of all programs. */
    private void checkMonitoring(ConsortiumProcessRunner programs) throws IOException {
        try (MonitoredGatewayFixture gateway = MonitoredGatewayFixture.start(files, BILLING, certificate())) {
            List<Target> targets = Stream.concat(programs.running().stream(), Stream.of(gateway.process()))
                    .map(program -> new Target(program.management().getPort(), AUTHOR.value(), program.name()))
                    .toList();
            Optional<PrometheusScraperFixture> prometheus = startPrometheus(targets);
            try {
                gateway.process().awaitReady();
                assertThat(LoggedWarnings.in(files.log().getParent())).isEmpty();
                if (prometheus.isPresent()) {
                    new MonitoringQueryCheck(prometheus.get()).checkAll();
                }
            } finally {
                prometheus.ifPresent(PrometheusScraperFixture::close);
            }
        }
    }

    /** Starts Prometheus. If it is neither installed nor required, the rest of this test runs without it. */
    private Optional<PrometheusScraperFixture> startPrometheus(List<Target> targets) throws IOException {
        Path data = Files.createDirectory(directory.resolve("prometheus"));
        try {
            return Optional.of(TestPrerequisiteCheck.require(
                    () -> Uncheck.get(() -> new PrometheusScraperFixture(data, targets))));
        } catch (TestAbortedException notInstalled) {
            return Optional.empty();
        }
    }

    private void createFolder() throws Exception {
        List<Integer> free = FreePortAllocator.take(3);
        InfrastructureEndpoints infrastructureEndpoints = InfrastructureEndpoints.plain(
                List.of("127.0.0.1:" + free.get(0)),
                List.of(new LedgerAddress(
                        URI.create("http://127.0.0.1:" + free.get(1)), URI.create("ws://127.0.0.1:" + free.get(2)))));
        files = new ConsortiumDirectoryLayout(directory.resolve("data"));
        ports = LocalPorts.anyFree();
        folder = ConsortiumSettingsWriter.openOrCreate(files, restrictedAgreement());
        folder.write(infrastructureEndpoints, ports);
        addKafkaCertificate(folder.organizations().get(0).settings(ProgramKind.NOTIFICATION));
        leaks = new ConsortiumLeakCheck(files, folder.consortium().document());
    }

    /** Gives a program a client certificate to report in its metrics. The plaintext broker does not ask for it. */
    private void addKafkaCertificate(Path file) throws IOException {
        YAMLMapper yaml = new YAMLMapper();
        JsonNode settings = yaml.readTree(file.toFile());
        settings.withObject("/kafka/client")
                .put("ssl.keystore.type", "PEM")
                .put("ssl.keystore.location", certificate().toString());
        yaml.writeValue(file.toFile(), settings);
    }

    /** Returns a PEM file with a private key and its certificate. */
    private Path certificate() {
        return CertificateAuthority.in(directory.resolve("ca"), WallClock.system())
                .certificate(new Principal(AUTHOR.value(), Principal.Component.MEMBER));
    }

    /**
     * Returns the default consortium definition with stricter read access. Every section except identity is hidden from
     * at least one member. The test can then check whether a section's data leaks to a member that may not read the
     * section.
     */
    private static FoundingTerms restrictedAgreement() {
        FoundingTerms defaults = FoundingTerms.localExample().withLanes(4);
        Map<Section, SectionAccessRules> sections = new EnumMap<>(defaults.sections());
        sections.computeIfPresent(Section.BILLING, (section, terms) -> readBy(terms, "billing", "insurance"));
        sections.put(
                Section.INSURANCE,
                new SectionAccessRules(
                        roles("insurance"), roles("billing", "insurance"), PolicyParser.parse("all(role:billing)")));
        sections.put(
                Section.CONSENT,
                new SectionAccessRules(
                        roles("medical"), roles("medical", "insurance"), PolicyParser.parse("all(role:insurance)")));
        return new FoundingTerms(
                        defaults.id(),
                        defaults.founders(),
                        sections,
                        defaults.sealPolicy(),
                        defaults.lanes(),
                        defaults.ledger())
                .withProfiles(defaults.profiles());
    }

    private static SectionAccessRules readBy(SectionAccessRules terms, String... readers) {
        return new SectionAccessRules(terms.writers(), roles(readers), terms.policy());
    }

    private static Set<Role> roles(String... names) {
        return Stream.of(names).map(Role::new).collect(Collectors.toSet());
    }

    private ProgramProcess startShared(LabProgramKind program, Path settings, int part) {
        return ProgramProcess.start(
                program,
                new ProgramProcess.Program(
                        program.toString(), settings, ports.sharedManagement().applyAsInt(part)),
                files.log().getParent());
    }

    private ConsortiumProcessRunner startPrograms(ProgramProcess broker, ProgramProcess ledger) throws Exception {
        broker.awaitReady();
        ledger.awaitReady();
        ProgramAddresses addresses = ProgramAddresses.read(files.addresses());
        CommandResult.runAt(
                        files.directory(),
                        "consortium open @ --ledger %s --ledger-stream %s"
                                .formatted(addresses.ledger(), addresses.ledgerStream()))
                .ok();
        ConsortiumProcessRunner programs =
                new ConsortiumProcessRunner(files.log().getParent());
        programs.start(folder, ports, name -> {});
        return programs;
    }
}
