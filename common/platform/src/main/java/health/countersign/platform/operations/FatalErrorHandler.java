package health.countersign.platform.operations;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Handles errors from which only a restart recovers, such as running out of memory or failing to load a class. After
 * such an error the process exits, and its supervisor restarts it.
 */
public final class FatalErrorHandler {
    /** The exit code that the JVM itself uses with {@code -XX:+ExitOnOutOfMemoryError}. */
    static final int EXIT_CODE = 3;

    private static final Logger LOG = LoggerFactory.getLogger(FatalErrorHandler.class);

    private FatalErrorHandler() {}

    /**
     * Installs a handler that halts the process with code 3 on an uncaught {@code Error}. Call it from applications,
     * not libraries.
     */
    public static void installHandler() {
        Thread.setDefaultUncaughtExceptionHandler((thread, failure) -> {
            try {
                LOG.atError()
                        .addKeyValue("thread", thread.getName())
                        .setCause(failure)
                        .log("uncaught exception");
            } finally {
                if (failure instanceof Error) {
                    Runtime.getRuntime().halt(EXIT_CODE);
                }
            }
        });
    }

    /**
     * Passes an error to the thread's uncaught exception handler. Use it in code whose errors a library would otherwise
     * swallow. This method returns normally unless that handler halts the process.
     */
    public static void escalate(Error error) {
        Thread thread = Thread.currentThread();
        thread.getUncaughtExceptionHandler().uncaughtException(thread, error);
    }
}
