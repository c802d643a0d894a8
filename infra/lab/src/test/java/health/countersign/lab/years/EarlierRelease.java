package health.countersign.lab.years;

import health.countersign.app.command.CommandResult;
import health.countersign.lab.run.LabProgramKind;
import health.countersign.processes.CommandRunner;
import health.countersign.processes.DetachedProcess;
import health.countersign.processes.ProcessSpec;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Builds an earlier release from its Git commit, and runs its programs in place of the current ones. */
final class EarlierRelease implements AutoCloseable {
    /** The commit of release 0.5.0, the only release whose programs may run beside the current ones. */
    static final String PREVIOUS = "ab3dc195";

    private static final Path ROOT = Path.of("").toAbsolutePath().getParent().getParent();
    private static final Pattern JAVA_BLOCK = Pattern.compile("```java\n(.*?)```", Pattern.DOTALL);

    private final List<DetachedProcess> processes = new ArrayList<>();
    private final Path tree;
    private final Path launcher;

    /** Checks out and builds the release. The build is cached in a directory shared with {@code infra/compare}. */
    EarlierRelease(String revision) {
        String commit = CommandRunner.run(ROOT, "git", "rev-parse", revision).strip();
        tree = Path.of(System.getProperty("user.home"), ".cache", "countersign", "compare", commit);
        launcher = tree.resolve("countersign");
        if (Files.notExists(launcher)) {
            CommandRunner.run(ROOT, "git", "clone", "-q", ROOT.toString(), tree.toString());
            CommandRunner.run(tree, "git", "checkout", "-q", commit);
        }
        CommandRunner.run(tree, launcher.toString(), "--version");
    }

    /** Runs a command of this release, which must succeed. See {@link CommandResult#runAt} for the syntax. */
    CommandResult succeed(Path root, String command) {
        String[] words = Stream.concat(
                        Stream.of(launcher.toString()),
                        Stream.of(command.split(" +")).map(word -> word.replaceFirst("^@", "")))
                .toArray(String[]::new);
        String output = CommandRunner.run(root, words);
        return new CommandResult(0, output, output.lines().toList());
    }

    /** Runs the example from this release's client README with this release's libraries, and returns its output. */
    String runClientExample(Path directory, URI service, URI notification, String token) throws IOException {
        String readme = Files.readString(tree.resolve("common/client/README.md"));
        String source =
                JAVA_BLOCK.matcher(readme).results().findFirst().orElseThrow().group(1);
        Files.writeString(directory.resolve("Example.java"), source);
        return CommandRunner.run(
                directory,
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "--enable-native-access=ALL-UNNAMED",
                "--sun-misc-unsafe-memory-access=allow",
                "-XX:TieredStopAtLevel=1",
                "-cp",
                tree.resolve("infra/lab/target/quick/lib") + File.separator + "*",
                "Example.java",
                service.toString(),
                notification.toString(),
                token);
    }

    /** Starts a program with this release, without waiting until it is ready. */
    DetachedProcess start(LabProgramKind program, Path settings, Path logs) {
        List<String> command =
                List.of(launcher.toString(), "run", program.toString(), "--settings", settings.toString());
        DetachedProcess process = DetachedProcess.start(new ProcessSpec(
                "released-%d-%s".formatted(processes.size(), program),
                command,
                Map.of("JAVA_OPTS", "-Xmx256m -XX:TieredStopAtLevel=1"),
                logs));
        processes.add(process);
        return process;
    }

    @Override
    public void close() {
        processes.forEach(DetachedProcess::kill);
    }
}
