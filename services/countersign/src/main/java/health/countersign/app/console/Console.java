package health.countersign.app.console;

import java.io.PrintWriter;
import java.util.regex.Pattern;
import picocli.CommandLine.Model.CommandSpec;

/** The program's output to the user: lines of text, and progress bars if a terminal is attached. */
public final class Console {
    private static final String CONTROLS = "\\p{Cntrl}\\x80-\\x9f\\u2028-\\u202e\\u2066-\\u2069";
    private static final Pattern ISOLATE_OR_CONTROL =
            Pattern.compile("(\\u2068[^" + CONTROLS + "]*\\u2069)|[" + CONTROLS + "&&[^\\r\\n\\t]]|\\r(?!\\n)");

    private static final String ERASE_LINE = "\r\033[K";

    private final PrintWriter out;
    private final PrintWriter err;
    private final boolean terminal;
    private final StallMonitor stalls = StallMonitor.of(this::noteAboveProgress);
    private boolean showsStatus;

    public Console(PrintWriter out, PrintWriter err, boolean terminal) {
        this.out = out;
        this.err = err;
        this.terminal = terminal;
    }

    /** Returns the console of the given command. */
    public static Console of(CommandSpec spec) {
        return new Console(spec.commandLine().getOut(), spec.commandLine().getErr(), onTerminal());
    }

    /**
     * Escapes untrusted text so that it cannot control the terminal. Two kinds of characters are escaped as in JSON:
     * control characters (except line breaks and tabs), and characters that change the writing direction. A closed
     * isolate of plain text is kept, because it cannot affect the text around it.
     */
    static String sanitize(String text) {
        return ISOLATE_OR_CONTROL
                .matcher(text)
                .replaceAll(found -> found.group(1) != null
                        ? "$1"
                        : "\\\\u%04x".formatted((int) found.group().charAt(0)));
    }

    /** Prints one line of the result to standard output. */
    public void line(String text) {
        clearStatus();
        out.println(sanitize(text));
        out.flush();
    }

    /** Prints one diagnostic line to standard error, separate from the result. */
    public void note(String text) {
        clearStatus();
        err.println(sanitize(text));
        err.flush();
    }

    /** Prints a note from a background thread, while a progress bar may occupy the current line. */
    private void noteAboveProgress(String text) {
        if (terminal) {
            err.print(ERASE_LINE);
        }
        note(text);
    }

    /** Returns the monitor that reports what the command is waiting for. */
    public StallMonitor stalls() {
        return stalls;
    }

    /** Returns whether a person is watching the output on a terminal. */
    public boolean isTerminal() {
        return terminal;
    }

    /**
     * Shows the current activity in one line, which the next output replaces. Without a terminal, this method prints
     * nothing.
     */
    public synchronized void status(String text) {
        if (terminal) {
            err.print(ERASE_LINE + sanitize(text));
            err.flush();
            showsStatus = true;
        }
    }

    /** Removes the line that {@link #status} has shown. */
    public synchronized void clearStatus() {
        if (showsStatus) {
            err.print(ERASE_LINE);
            err.flush();
            showsStatus = false;
        }
    }

    /** Returns a progress reporter for a long task. A total of 0 or less means that the total is unknown. */
    public ProgressReporter progress(String task, long total) {
        return terminal ? new BarProgress(task, total) : new LineProgress(task, total, this::note, System::nanoTime);
    }

    /**
     * Returns a progress reporter like {@link #progress} that also shows the rate and the estimated remaining time.
     *
     * @param unit the plural name of the counted units, such as {@code resources}
     */
    public ProgressReporter progressWithRate(String task, long total, String unit) {
        // A progress bar always shows both.
        return terminal
                ? progress(task, total)
                : new RateProgress(progress(task, total), unit, total, System::nanoTime);
    }

    // On Java 25, System.console() returns null without a terminal, although Error Prone assumes that it never does.
    @SuppressWarnings("SystemConsoleNull")
    private static boolean onTerminal() {
        java.io.Console console = System.console();
        return console != null && console.isTerminal();
    }
}
