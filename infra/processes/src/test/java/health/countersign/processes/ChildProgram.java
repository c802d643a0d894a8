package health.countersign.processes;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.commons.io.function.Uncheck;

/** A main class of ours in a JVM of its own, so that it can be killed as an operating system kills. */
public record ChildProgram(Process process, Path log) implements AutoCloseable {
    private static final List<String> OPTIONS = List.of("-Xmx1g", "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC");

    /** Returns at once; what it prints goes into a new file of this directory. */
    public static ChildProgram start(Path logs, Class<?> main, String... arguments) {
        Path log = Uncheck.get(() -> Files.createTempFile(logs, main.getSimpleName(), ".log"));
        ProcessBuilder program = new ProcessBuilder(JavaProgram.command(main.getName(), OPTIONS, List.of(arguments)));
        return new ChildProgram(
                Uncheck.get(program.redirectErrorStream(true).redirectOutput(log.toFile())::start), log);
    }

    /** Waits until it has printed this; if it never does, it is killed with all that it has started. */
    public MatchResult said(String regex) {
        Matcher said = Pattern.compile(regex).matcher("");
        try {
            Eventually.until(() -> said.reset(output()).find() || !process.isAlive());
            assertThat(process.isAlive()).as(output()).isTrue();
            return said;
        } catch (RuntimeException never) {
            process.descendants().forEach(ProcessHandle::destroyForcibly);
            kill();
            throw new AssertionError("it never said '%s', only:%n%s".formatted(regex, output()), never);
        }
    }

    public String output() {
        return new String(Uncheck.get(() -> Files.readAllBytes(log)), UTF_8);
    }

    /** SIGTERM; gives the exit code. */
    public int stop() {
        process.destroy();
        return process.onExit().join().exitValue();
    }

    /** SIGKILL, and nothing of it is left when this returns. */
    public void kill() {
        process.destroyForcibly().onExit().join();
    }

    @Override
    public void close() {
        kill();
    }
}
