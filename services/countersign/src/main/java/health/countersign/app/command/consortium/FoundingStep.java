package health.countersign.app.command.consortium;

import health.countersign.app.console.CommandFailure;
import health.countersign.app.console.Console;
import health.countersign.app.console.Exit;
import health.countersign.domain.MalformedException;
import java.io.IOException;
import java.util.concurrent.Callable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** A command that writes files of a consortium. */
abstract class FoundingStep implements Callable<Integer> {
    @Spec
    private CommandSpec spec;

    /** Takes the step; gives the exit code. */
    abstract int take(Console console) throws IOException;

    @Override
    public final Integer call() {
        try {
            return take(Console.of(spec));
        } catch (IOException unwritable) {
            throw CommandFailure.unreachable(
                    "the consortium cannot be written: " + unwritable.getMessage(), unwritable);
        } catch (MalformedException | IllegalArgumentException unusable) {
            throw new CommandFailure(Exit.USAGE, unusable.getMessage(), unusable);
        }
    }
}
