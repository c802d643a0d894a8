package health.countersign.lab;

import static health.countersign.processes.Eventually.until;

import health.countersign.app.consortium.ConsortiumFiles;
import health.countersign.processes.JavaProgram;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** The whole program in a process of its own, so that it can be killed. */
final class LaptopChild implements AutoCloseable {

    private final Process process;

    private LaptopChild(Process process) {
        this.process = process;
    }

    /** Starts it on this directory and waits until it is up. */
    static LaptopChild start(ConsortiumFiles files, Path output) throws IOException {
        int before = Files.exists(output) ? Files.readString(output).length() : 0;
        List<String> words =
                List.of("up", "--free-ports", "--dir", files.directory().toString());
        Process process = new ProcessBuilder(JavaProgram.command(
                        LabMain.class.getName(), List.of("-Xmx1g", "-XX:TieredStopAtLevel=1"), words))
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(output.toFile()))
                .start();
        until(() -> Files.readString(output).indexOf("up after", before) >= 0 || !process.isAlive());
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
