package health.countersign.lab.years;

import static health.countersign.lab.years.MultiHostConsortium.FOUNDERS;
import static health.countersign.lab.years.MultiHostConsortium.TIMEOUT;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import health.countersign.lab.cluster.ProgramProcess;
import health.countersign.lab.run.LabProgramKind;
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

    private record EarlierProgram(DetachedProcess process, URI management) {
        void awaitReady() {
            process.await("was ready", TIMEOUT, () -> ProgramProcess.isReady(management));
        }
    }

    UpgradeRollout(MultiHostConsortium consortium, EarlierRelease release) {
        this.consortium = consortium;
        this.release = release;
    }

    /** Founds the consortium with the earlier release's commands, and waits until all of its programs are ready. */
    void found(ScenarioInfrastructure infrastructure) throws IOException {
        Path root = consortium.path(".");
        consortium.createDirectories(command -> release.succeed(root, command));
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

    /** Returns the address of the notification service, which an upgrade does not change. */
    URI notification() {
        return notification;
    }

    /** Stops a program of the earlier release, and starts the current release with the same settings and data. */
    void upgrade(String id, LabProgramKind program) {
        programs.remove(consortium.settings(id, program)).process().terminate(TIMEOUT);
        consortium.start(id, program).awaitReady();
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
