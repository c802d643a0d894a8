package health.countersign.app.command.option;

import health.countersign.app.console.Console;
import java.util.concurrent.Callable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** Base class of commands that print to the user's console. */
public abstract class ConsoleCommand implements Callable<Integer> {
    @Spec
    protected CommandSpec spec;

    /** Runs the command and returns the exit code. */
    protected abstract int run(Console console) throws Exception;

    @Override
    public final Integer call() throws Exception {
        try {
            return run(Console.of(spec));
        } finally {
            for (CommandSpec mixin : spec.mixins().values()) {
                if (mixin.userObject() instanceof VaultOption vault) {
                    vault.close();
                }
            }
        }
    }
}
