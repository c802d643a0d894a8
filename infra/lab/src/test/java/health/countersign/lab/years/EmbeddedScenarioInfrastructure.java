package health.countersign.lab.years;

import health.countersign.app.consortium.ConsortiumDirectoryLayout;
import health.countersign.lab.cluster.ProgramProcess;
import health.countersign.lab.cluster.ProgramProcess.Program;
import health.countersign.lab.run.LabProgramKind;
import health.countersign.platform.access.Principal;
import health.countersign.processes.FreePortAllocator;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.commons.io.file.PathUtils;

/** Scenario infrastructure with one local broker and one ledger node, each in its own process. */
final class EmbeddedScenarioInfrastructure implements ScenarioInfrastructure {
    private final List<Integer> ports = FreePortAllocator.take(3);
    private final List<ProgramProcess> programs = new ArrayList<>();

    @Override
    public String addressOptions() {
        return "--kafka 127.0.0.1:%d --ledger %s --ledger-stream ws://127.0.0.1:%d"
                .formatted(ports.get(0), ledger(), ports.get(2));
    }

    @Override
    public URI ledger() {
        return URI.create("http://127.0.0.1:" + ports.get(1));
    }

    @Override
    public String chainOption() {
        return "";
    }

    @Override
    public String proofOption() {
        return "";
    }

    @Override
    public Map<String, String> client(Principal principal) {
        return Map.of();
    }

    @Override
    public Duration batchInterval() {
        return Duration.ZERO;
    }

    @Override
    public void start(MultiHostConsortium consortium) {
        for (LabProgramKind program : List.of(LabProgramKind.BROKER, LabProgramKind.LEDGER)) {
            int management = FreePortAllocator.take(1).get(0);
            Path settings = consortium.path("ward/%s.yaml".formatted(program));
            Map<String, String> overlay = Map.of("COUNTERSIGN_MANAGEMENT_PORT", String.valueOf(management));
            programs.add(ProgramProcess.start(
                    program, new Program(program.toString(), settings, management, overlay), consortium.path("logs")));
        }
        programs.forEach(ProgramProcess::awaitReady);
    }

    /** Kills the broker, deletes its data, and starts it again. */
    void loseKafka(MultiHostConsortium consortium) throws IOException {
        ProgramProcess broker = programs.get(0);
        broker.process().kill();
        PathUtils.deleteDirectory(new ConsortiumDirectoryLayout(consortium.path("ward")).kafka());
        broker.restart();
        broker.awaitReady();
    }

    @Override
    public void grantAcls(MultiHostConsortium consortium) {
        // nothing to do, because the embedded broker does not enforce ACLs
    }

    @Override
    public void close() {
        programs.forEach(program -> program.process().kill());
    }
}
