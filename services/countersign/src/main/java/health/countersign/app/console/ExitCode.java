package health.countersign.app.console;

/** The exit codes that all commands share. */
public final class ExitCode {
    public static final int OK = 0;
    /**
     * The exit code for a negative result. For example, a lane failed verification, a change was refused or a simulated
     * attack succeeded.
     */
    public static final int NO = 1;

    public static final int USAGE = 2;
    /** The exit code when a program or service could not be started or reached. */
    public static final int UNREACHABLE = 3;
    /** The exit code for a command that timed out while waiting for a result. The operation may still complete. */
    public static final int NOT_YET = 4;
    /** The exit code for a backup that can be restored, but lacks changes or attachment files. */
    public static final int INCOMPLETE = 5;
    /** The exit code for an internal error in this program. */
    public static final int INTERNAL_ERROR = 70;

    private ExitCode() {}
}
