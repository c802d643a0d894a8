package health.countersign.app.command.option;

import health.countersign.app.console.Console;
import java.util.concurrent.Callable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** A command that talks to the person who gave it. */
public abstract class ConsoleCommand implements Callable<Integer> {
    @Spec
    protected CommandSpec spec;

    /** Does it; gives the exit code. */
    protected abstract int run(Console console) throws Exception;

    @Override
    public final Integer call() throws Exception {
        return run(Console.of(spec));
    }
}
