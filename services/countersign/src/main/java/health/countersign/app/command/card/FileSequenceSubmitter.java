package health.countersign.app.command.card;

import health.countersign.app.console.CommandFailure;
import health.countersign.app.console.Console;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ToIntFunction;

/** Sends files one after the other. If a failure ends the command, it prints which files remain. */
record FileSequenceSubmitter(Console console) {
    /**
     * Returns the worst exit code of the files.
     *
     * @param sender sends one file and returns its exit code
     */
    int send(List<Path> files, ToIntFunction<Path> sender) {
        List<Integer> exitCodes = new ArrayList<>();
        try {
            files.forEach(file -> exitCodes.add(sender.applyAsInt(file)));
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
