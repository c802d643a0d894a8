package health.countersign.lab.years;

import health.countersign.app.command.CommandResult;
import health.countersign.lab.run.LabProgramKind;
import health.countersign.processes.CommandRunner;
import health.countersign.processes.DetachedProcess;
import health.countersign.processes.ProcessSpec;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Builds an earlier release from its Git commit, and runs its programs in place of the current ones. */
final class EarlierRelease implements AutoCloseable {

    private static final Path ROOT = Path.of("").toAbsolutePath().getParent().getParent();

    private final List<DetachedProcess> processes = new ArrayList<>();
    private final Path launcher;

    /** Checks out and builds the release. The build is cached in a directory shared with {@code infra/compare}. */
    EarlierRelease(String revision) {
        String commit = CommandRunner.run(ROOT, "git", "rev-parse", revision).strip();
        Path tree = Path.of(System.getProperty("user.home"), ".cache", "countersign", "compare", commit);
        launcher = tree.resolve("countersign");
        if (Files.notExists(launcher)) {
            CommandRunner.run(ROOT, "git", "clone", "-q", ROOT.toString(), tree.toString());
            CommandRunner.run(tree, "git", "checkout", "-q", commit);
        }
        CommandRunner.run(tree, launcher.toString(), "--version");
    }

    /** Drafts the amendment that enables the release's protocol features, and returns its fingerprint. */
    String draftAmendment(Path organization) {
        String output = CommandRunner.run(organization, launcher.toString(), "consortium", "amend", "--dir", ".");
        return new CommandResult(0, output, output.lines().toList()).fingerprint();
    }

    /** Restarts an organization's service with this release, keeping its database. */
    DetachedProcess downgrade(MultiHostConsortium consortium, String id) {
        consortium.service(id).process().terminate(MultiHostConsortium.TIMEOUT);
        DetachedProcess service = start(consortium, id, LabProgramKind.MEDICAL);
        service.await("was ready", MultiHostConsortium.TIMEOUT, consortium.service(id)::isReady);
        return service;
    }

    /** Starts one of an organization's programs with this release. */
    DetachedProcess start(MultiHostConsortium consortium, String id, LabProgramKind program) {
        List<String> command = List.of(
                launcher.toString(),
                "run",
                program.toString(),
                "--settings",
                consortium.settings(id, program).toString());
        DetachedProcess process = DetachedProcess.start(new ProcessSpec(
                "released-" + processes.size(),
                command,
                Map.of("JAVA_OPTS", "-Xmx256m -XX:TieredStopAtLevel=1"),
                consortium.path("logs")));
        processes.add(process);
        return process;
    }

    @Override
    public void close() {
        processes.forEach(DetachedProcess::kill);
    }
}
