package health.countersign.lab.command;

/**
 * Runs a cleanup action exactly once: when the caller requests it, or else when the JVM shuts down. Commands use it to
 * stop child processes that would otherwise outlive the JVM.
 */
final class ShutdownHook {
    private final Runnable action;
    private boolean done;

    private ShutdownHook(Runnable action) {
        this.action = action;
    }

    /** Registers the action to run at JVM shutdown, unless it has run before then. */
    static ShutdownHook of(Runnable action) {
        ShutdownHook hook = new ShutdownHook(action);
        Runtime.getRuntime().addShutdownHook(new Thread(hook::runOnce, "at exit"));
        return hook;
    }

    /** Runs the action unless it has already run. Blocks while another thread is running it. */
    synchronized void runOnce() {
        if (!done) {
            done = true;
            action.run();
        }
    }
}
