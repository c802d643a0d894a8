package health.countersign.lab.simulation;

import health.countersign.processes.AdaptivePollInterval;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.function.Predicate;
import org.awaitility.Awaitility;

/** Waits for the consortium. Every step ends within seconds, so a wait fails much earlier than in other tests. */
public final class Polling {

    private static final Duration TIMEOUT = Duration.ofSeconds(45);

    private Polling() {}

    /** Polls until a value satisfies the condition, and returns it. After the timeout, the failure has the last one. */
    public static <T> T until(Callable<T> supplier, Predicate<? super T> condition) {
        return Awaitility.await()
                .pollDelay(Duration.ZERO)
                .pollInterval(new AdaptivePollInterval())
                .pollInSameThread()
                .dontCatchUncaughtExceptions()
                .atMost(TIMEOUT)
                .until(supplier, condition);
    }
}
