package health.countersign.lab;

import static org.awaitility.Awaitility.await;

import health.countersign.app.consortium.ConsortiumFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** The whole program in a process of its own, so that it can be killed. */
final class LaptopChild implements AutoCloseable {
    private static final Duration PATIENCE = Duration.ofMinutes(4);

    private final Process process;

    private LaptopChild(Process process) {
        this.process = process;
    }

    /** Starts it on this directory and waits until it is up. */
    static LaptopChild start(ConsortiumFiles files, Path output) throws IOException {
        int before = Files.exists(output) ? Files.readString(output).length() : 0;
        Process process = new ProcessBuilder(List.of(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-Xmx1g",
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        System.getProperty("java.class.path"),
                        "health.countersign.lab.LabMain",
                        "up",
                        "--free-ports",
                        "--dir",
                        files.directory().toString()))
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(output.toFile()))
                .start();
        await().atMost(PATIENCE)
                .until(() -> Files.readString(output).indexOf("up after", before) >= 0 || !process.isAlive());
        if (!process.isAlive()) {
            throw new IOException("the program ended: " + Files.readString(output));
        }
        return new LaptopChild(process);
    }

    boolean isAlive() {
        return process.isAlive();
    }

    /** {@code SIGKILL}: no farewell. */
    void kill() throws InterruptedException {
        process.destroyForcibly().waitFor();
    }

    @Override
    public void close() {
        process.destroyForcibly();
        process.onExit().join();
    }
}
