package health.countersign.validator;

import health.countersign.processes.JavaProgram;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.apache.commons.io.function.Uncheck;

/** A validator in a process of its own, that can be killed at any moment. */
record ChildValidator(Process process) {

    /** Starts a validator with a state directory of this name; returns at once. */
    static ChildValidator start(Path directory, ValidatorSettings settings) {
        String yaml = """
                management: {port: 0}
                logs: {format: console, level: info}
                kafka: {bootstrap-servers: ["%s"]}
                streams: {directory: "%s", application: "%s", threads: 2, session: %dms}
                ledger: {apis: ["%s"], streams: ["%s"], timeout: 2s, poll: 500ms}
                consortium: "%s"
                """.formatted(
                        settings.kafka().bootstrapServers().get(0),
                        settings.streams().directory(),
                        settings.streams().application(),
                        settings.streams().session().toMillis(),
                        settings.ledger().apis().get(0),
                        settings.ledger().streams().get(0),
                        settings.consortium());
        String name = settings.streams().directory().getFileName().toString();
        Path file = directory.resolve(name + ".yaml");
        Uncheck.get(() -> Files.writeString(file, yaml));
        List<String> options = List.of("-Xmx256m", "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC");
        ProcessBuilder program = new ProcessBuilder(
                JavaProgram.command(ValidatorMain.class.getName(), options, List.of(file.toString())));
        return new ChildValidator(Uncheck.get(program.redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(
                        directory.resolve(name + ".log").toFile()))::start));
    }

    /** SIGKILL, and nothing of it is left when this returns. */
    void kill() {
        process.destroyForcibly().onExit().join();
    }
}
