package health.countersign.processes;

import io.vertx.core.Future;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Predicate;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.awaitility.core.ThrowingRunnable;

/** Waits for conditions, with a timeout that is long enough for a slow and busy machine. */
public final class Eventually {
    private static final Duration TIMEOUT = Duration.ofMinutes(5);

    static {
        // A worker thread of a service that a test has just stopped can throw after its Vert.x instance has closed. By
        // default, Awaitility would fail whichever wait is in progress in this JVM.
        Awaitility.doNotCatchUncaughtExceptionsByDefault();
    }

    private Eventually() {}

    /** Waits until the assertions pass. */
    public static void eventually(ThrowingRunnable assertions) {
        waiting().untilAsserted(assertions);
    }

    public static void until(Callable<Boolean> condition) {
        waiting().until(condition);
    }

    /** Polls until a value satisfies the predicate, and returns that value. */
    public static <T> T until(Callable<T> supplier, Predicate<? super T> predicate) {
        return waiting().until(supplier, predicate);
    }

    /** Waits for the future and returns its result. A failure becomes the root cause of an {@link AssertionError}. */
    public static <T> T await(Future<T> future) {
        try {
            return future.toCompletionStage().toCompletableFuture().get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
        } catch (ExecutionException | TimeoutException e) {
            throw new AssertionError(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AssertionError(e);
        }
    }

    /**
     * Waits for the latch and returns true. The return value allows this method to be used in lambdas that must return
     * a value.
     */
    public static boolean waitFor(CountDownLatch latch) {
        until(() -> latch.getCount() == 0);
        return true;
    }

    private static ConditionFactory waiting() {
        return Awaitility.await()
                .pollDelay(Duration.ZERO)
                .pollInterval(new AdaptivePollInterval())
                .atMost(TIMEOUT);
    }
}
