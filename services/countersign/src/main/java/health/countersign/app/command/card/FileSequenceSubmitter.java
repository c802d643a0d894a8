package health.countersign.app.command.card;

import health.countersign.app.console.CommandFailure;
import health.countersign.app.console.Console;
import health.countersign.app.console.StallMonitor;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ToIntBiFunction;

/** Sends files one after the other. If a failure ends the command, it prints which files remain. */
record FileSequenceSubmitter(Console console) {
    /**
     * Returns the worst exit code of the files.
     *
     * @param service the service that receives the files, for the report of a stall
     * @param sender sends one file, explains any delay, and returns the file's exit code
     */
    int send(List<Path> files, String service, ToIntBiFunction<Path, StallMonitor.Wait> sender) {
        List<Integer> exitCodes = new ArrayList<>();
        try {
            files.forEach(file -> {
                try (StallMonitor.Wait wait = console.stalls().waitFor(service + " to commit " + file)) {
                    exitCodes.add(sender.applyAsInt(file, wait));
                }
            });
        } catch (CommandFailure failure) {
            console.line("stopped at " + files.get(exitCodes.size()));
            printNotSent(files.subList(exitCodes.size() + 1, files.size()));
            throw failure;
        }
        return SubmitExitCodes.combine(exitCodes);
    }

    void printNotSent(List<Path> files) {
        files.forEach(file -> console.line("not sent: " + file));
    }
}
