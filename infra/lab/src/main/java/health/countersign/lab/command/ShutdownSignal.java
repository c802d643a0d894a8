package health.countersign.lab.command;

import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** Waits for a request to terminate the program, and delays the exit until the shutdown is complete. */
final class ShutdownSignal {
    private static final long GRACE_SECONDS = 30;

    private final CountDownLatch requested = new CountDownLatch(1);
    private final CountDownLatch done = new CountDownLatch(1);
    private final Optional<Runnable> abort;
    private volatile boolean awaited;

    /**
     * Installs a shutdown hook. After SIGINT or SIGTERM, the hook delays the JVM's exit until {@link #done} is called,
     * for at most 30 seconds.
     */
    ShutdownSignal() {
        this(Optional.empty());
    }

    private ShutdownSignal(Optional<Runnable> abort) {
        this.abort = abort;
        Runtime.getRuntime().addShutdownHook(new Thread(this::onShutdown, "stop"));
    }

    /**
     * Installs a shutdown hook for a command that does not notice a signal before it calls {@link #await}. An earlier
     * signal runs the given action, and lets the JVM exit without an orderly shutdown.
     */
    static ShutdownSignal abortingWith(Runnable abort) {
        return new ShutdownSignal(Optional.of(abort));
    }

    private void onShutdown() {
        if (abort.isPresent() && !awaited && done.getCount() > 0) {
            abort.get().run();
            return;
        }
        requested.countDown();
        try {
            done.await(GRACE_SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Blocks until termination is requested. */
    void await() {
        awaited = true;
        try {
            requested.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Signals that everything has stopped and the JVM may exit. */
    void done() {
        done.countDown();
    }
}
