package health.countersign.lab.start;

import static java.nio.charset.StandardCharsets.UTF_8;

import health.countersign.consortium.keys.OwnerOnlyFileWriter;
import health.countersign.processes.DesktopOpenCommand;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Opens a secret link in the user's browser. Other users of the machine can read a process's arguments, so the browser
 * gets the path of a private file that redirects to the link.
 */
public final class BrowserLauncher {
    private static final long FAILURE_TIMEOUT_SECONDS = 2;
    private static final String REDIRECT = """
        <!doctype html>
        <html lang="en"><title>Countersign</title><meta http-equiv="refresh" content="0;url=%s"></html>
        """;

    private final List<String> command;

    /** Creates a launcher that runs the given command with a file's path. An empty command means no browser. */
    BrowserLauncher(List<String> command) {
        this.command = command;
    }

    /** Returns the launcher for this machine's desktop. */
    public static BrowserLauncher forDesktop() {
        return new BrowserLauncher(DesktopOpenCommand.find());
    }

    /**
     * Opens the link.
     *
     * @param redirect the file to write, which replaces an existing file
     * @return false if there is no browser, or if it failed to start
     */
    public boolean open(URI link, Path redirect) throws InterruptedException {
        if (command.isEmpty()) {
            return false;
        }
        try {
            Files.deleteIfExists(redirect);
            OwnerOnlyFileWriter.write(redirect, REDIRECT.formatted(link).getBytes(UTF_8));
            List<String> arguments = new ArrayList<>(command);
            arguments.add(redirect.toString());
            Process process = new ProcessBuilder(arguments)
                    .redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                    .start();
            // Some launchers run until the browser is closed.
            return !process.waitFor(FAILURE_TIMEOUT_SECONDS, TimeUnit.SECONDS) || process.exitValue() == 0;
        } catch (IOException unavailable) {
            return false;
        }
    }
}
