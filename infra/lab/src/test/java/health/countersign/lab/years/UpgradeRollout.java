package health.countersign.lab.years;

import static health.countersign.lab.years.MultiHostConsortium.FOUNDERS;
import static health.countersign.lab.years.MultiHostConsortium.TIMEOUT;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import health.countersign.app.consortium.ConsortiumDirectoryLayout;
import health.countersign.app.consortium.PostgresProvisioning;
import health.countersign.domain.OrganizationId;
import health.countersign.lab.cluster.PostgresDatabaseCreator;
import health.countersign.lab.cluster.ProgramProcess;
import health.countersign.lab.run.LabProgramKind;
import health.countersign.postgres.PostgresServer;
import health.countersign.processes.DetachedProcess;
import health.countersign.processes.FreePortAllocator;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Founds and runs a consortium with an earlier release, and upgrades its programs one at a time. Each founder has a
 * service and a validator. The organization "ward" also runs the notification service, the broker and the ledger.
 */
final class UpgradeRollout {
    private static final YAMLMapper YAML = new YAMLMapper();

    private final MultiHostConsortium consortium;
    private final EarlierRelease release;

    /** The processes of the earlier release, by settings file. */
    private final Map<Path, EarlierProgram> programs = new HashMap<>();

    private URI notification;

    /** The ports of a gateway, which an upgrade does not change. */
    record GatewayPorts(int http, int mllp) {}

    private record EarlierProgram(DetachedProcess process, URI management) {
        void awaitReady() {
            process.await("was ready", TIMEOUT, () -> ProgramProcess.isReady(management));
        }
    }

    UpgradeRollout(MultiHostConsortium consortium, EarlierRelease release) {
        this.consortium = consortium;
        this.release = release;
    }

    /** Founds the consortium with the earlier release's commands, but starts no program. */
    void found(String... moreSections) {
        consortium.createDirectories(command -> release.succeed(consortium.path("."), command), moreSections);
    }

    /** Gives an organization a PostgreSQL database. Call this method before the programs start. */
    void usePostgres(String id, PostgresServer server) throws IOException {
        OrganizationId organization = new OrganizationId(id);
        PostgresDatabaseCreator.create(server, new ConsortiumDirectoryLayout(consortium.path(id)), organization);
        Path settings = consortium.settings(id, LabProgramKind.MEDICAL);
        ObjectNode tree = (ObjectNode) YAML.readTree(settings.toFile());
        tree.set("store", YAML.valueToTree(PostgresProvisioning.settings(organization, server.url(id))));
        YAML.writeValue(settings.toFile(), tree);
    }

    /** Starts all programs except the gateways, and waits until they are ready. */
    void startPrograms(ScenarioInfrastructure infrastructure) throws IOException {
        Path root = consortium.path(".");
        for (LabProgramKind program : List.of(LabProgramKind.BROKER, LabProgramKind.LEDGER)) {
            start(program, consortium.path("ward/%s.yaml".formatted(program)));
        }
        programs.values().forEach(EarlierProgram::awaitReady);
        release.succeed(root, "consortium open @lab " + infrastructure.addressOptions());
        for (String id : FOUNDERS) {
            start(LabProgramKind.MEDICAL, consortium.settings(id, LabProgramKind.MEDICAL));
            start(LabProgramKind.VALIDATOR, consortium.settings(id, LabProgramKind.VALIDATOR));
        }
        Files.delete(consortium.settings("clinic", LabProgramKind.NOTIFICATION));
        Files.delete(consortium.settings("lab", LabProgramKind.NOTIFICATION));
        Path settings = consortium.settings("ward", LabProgramKind.NOTIFICATION);
        notification = useFreePort(settings, "http");
        start(LabProgramKind.NOTIFICATION, settings);
        programs.values().forEach(EarlierProgram::awaitReady);
    }

    /** Enables the protocol features of the earlier release with that release's commands. */
    void enableFeatures() {
        Path root = consortium.path(".");
        String fingerprint =
                release.succeed(root, "consortium amend --dir @ward").fingerprint();
        FOUNDERS.forEach(id -> release.succeed(
                root, "consortium agree @ward/amendment.json --dir @%s --fingerprint %s".formatted(id, fingerprint)));
        consortium.awaitNextVersion();
        FOUNDERS.forEach(consortium::awaitVersion);
    }

    /** Starts a gateway that {@code consortium add-gateway} has prepared, and waits until it is ready. */
    GatewayPorts startGateway(String id) throws IOException {
        Path settings = consortium.settings(id, LabProgramKind.GATEWAY);
        GatewayPorts ports = new GatewayPorts(
                useFreePort(settings, "http").getPort(),
                useFreePort(settings, "mllp/hl7v2").getPort());
        start(LabProgramKind.GATEWAY, settings);
        programs.get(settings).awaitReady();
        return ports;
    }

    /** Starts a stopped gateway with the current release, after the upgrade step that sets the time zone for X12. */
    void startCurrentGateway(String id) throws IOException {
        Path settings = consortium.settings(id, LabProgramKind.GATEWAY);
        ObjectNode tree = (ObjectNode) YAML.readTree(settings.toFile());
        tree.withObject("/x12").put("zone", "UTC");
        YAML.writeValue(settings.toFile(), tree);
        consortium.start(id, LabProgramKind.GATEWAY).awaitReady();
    }

    /** Backs up each running organization with the earlier release. */
    void backUp() {
        Path root = consortium.path(".");
        release.succeed(root, "keys generate-backup --out @recipient --offline @identity");
        for (String id : FOUNDERS) {
            release.succeed(
                    root, "backup @%1$s/organizations/%1$s --recipient @recipient --out @backups".formatted(id));
        }
    }

    /** Returns the address of the notification service, which an upgrade does not change. */
    URI notification() {
        return notification;
    }

    /** Stops a program of the earlier release, and starts the current release with the same settings and data. */
    void upgrade(String id, LabProgramKind program) {
        stop(id, program);
        consortium.start(id, program).awaitReady();
    }

    /** Upgrades an organization's validator and service. */
    void upgrade(String id) {
        upgrade(id, LabProgramKind.VALIDATOR);
        upgrade(id, LabProgramKind.MEDICAL);
    }

    /** Restarts an upgraded service with the earlier release, and with the database that the upgrade has migrated. */
    void downgradeService(String id) throws IOException {
        consortium.service(id).process().terminate(TIMEOUT);
        Path settings = consortium.settings(id, LabProgramKind.MEDICAL);
        start(LabProgramKind.MEDICAL, settings);
        programs.get(settings).awaitReady();
    }

    /** Stops a program of the earlier release gracefully. */
    void stop(String id, LabProgramKind program) {
        process(id, program).terminate(TIMEOUT);
    }

    /** Returns the process in which the earlier release runs a program. */
    DetachedProcess process(String id, LabProgramKind program) {
        return programs.get(consortium.settings(id, program)).process();
    }

    private void start(LabProgramKind program, Path settings) throws IOException {
        URI management = useFreePort(settings, "management");
        DetachedProcess process = release.start(program, settings, consortium.path("logs"));
        programs.put(settings, new EarlierProgram(process, management));
    }

    /** Replaces a generated port, which may be in use on this machine, and returns the new address. */
    private static URI useFreePort(Path settings, String listener) throws IOException {
        int port = FreePortAllocator.take(1).get(0);
        ObjectNode tree = (ObjectNode) YAML.readTree(settings.toFile());
        tree.withObject("/" + listener).put("port", port);
        YAML.writeValue(settings.toFile(), tree);
        return URI.create("http://127.0.0.1:" + port);
    }
}
