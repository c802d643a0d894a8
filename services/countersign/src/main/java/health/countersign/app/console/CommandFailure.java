package health.countersign.app.console;

import health.countersign.consortium.founding.FoundingException;
import health.countersign.consortium.vault.KeyServiceException;
import health.countersign.platform.http.SignerUnavailableException;
import health.countersign.platform.settings.SettingsException;
import picocli.CommandLine;
import picocli.CommandLine.ParseResult;

/** The failure of a command, with a one-sentence message for the user and an exit code. */
public final class CommandFailure extends RuntimeException {
    private final int exitCode;
    private String hintCommand = "";
    private String hint = "";

    public CommandFailure(int exitCode, String message) {
        this(exitCode, message, null);
    }

    public CommandFailure(int exitCode, String message, Throwable cause) {
        super(message, cause);
        this.exitCode = exitCode;
    }

    /** Creates a failure for a program or service that could not be started or reached. */
    public static CommandFailure unreachable(String message, Throwable cause) {
        return new CommandFailure(ExitCode.UNREACHABLE, message, cause);
    }

    /** Creates a failure for invalid usage. */
    public static CommandFailure usage(String message) {
        return new CommandFailure(ExitCode.USAGE, message);
    }

    /** Creates a failure for invalid usage, with the exception that revealed it. */
    public static CommandFailure usage(String message, Throwable cause) {
        return new CommandFailure(ExitCode.USAGE, message, cause);
    }

    /**
     * Creates a failure for a command that ran but had a negative outcome, such as a failed verification. The exit code
     * is {@link ExitCode#NO}.
     */
    public static CommandFailure no(String message) {
        return new CommandFailure(ExitCode.NO, message);
    }

    /**
     * Adds a hint to the end of the error message. The hint is shown only if this program has a subcommand named {@code
     * command}.
     */
    public CommandFailure withHint(String command, String text) {
        hintCommand = command;
        hint = text;
        return this;
    }

    public int exitCode() {
        return exitCode;
    }

    private static CommandFailure from(Exception failure) {
        if (failure instanceof SignerUnavailableException) {
            return unreachable(failure.getMessage(), failure);
        }
        if (failure instanceof FoundingException
                || failure instanceof KeyServiceException
                || failure instanceof SettingsException) {
            return new CommandFailure(ExitCode.USAGE, failure.getMessage(), failure);
        }
        return failure instanceof CommandFailure known
                ? known
                : new CommandFailure(ExitCode.INTERNAL_ERROR, "internal error: " + failure, failure);
    }

    /** Prints the failure and returns its exit code. The stack trace is printed only with {@code --verbose}. */
    public static int report(Exception failure, CommandLine line, ParseResult parsed) {
        boolean verbose = parsed.hasMatchedOption("--verbose")
                || (parsed.hasSubcommand() && parsed.subcommand().hasMatchedOption("--verbose"));
        CommandFailure reported = from(failure);
        boolean showHint = line.getCommandSpec().root().subcommands().containsKey(reported.hintCommand);
        line.getErr()
                .println("countersign: " + Console.sanitize(reported.getMessage()) + (showHint ? reported.hint : ""));
        if (verbose) {
            reported.printStackTrace(line.getErr());
        } else if (reported.exitCode == ExitCode.INTERNAL_ERROR) {
            line.getErr().println("countersign: run the command again with --verbose to see the stack trace");
        }
        line.getErr().flush();
        return reported.exitCode;
    }
}
