package health.countersign.restapi;

import health.countersign.platform.http.ProblemException;
import io.vertx.ext.web.RoutingContext;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** Limits the number of requests that each client makes within a sliding window. Thread-safe. */
final class QueryRateLimiter {
    private final int maxRequests;
    private final Duration window;
    private final InstantSource clock;
    private final Map<String, Deque<Instant>> expiriesByClient = new HashMap<>();

    QueryRateLimiter(int maxRequests, Duration window, InstantSource clock) {
        this.maxRequests = maxRequests;
        this.window = window;
        this.clock = clock;
    }

    /**
     * Counts a request and returns empty if the client is within its limit. Otherwise it returns how long the client
     * must wait, and does not count the request.
     */
    synchronized Optional<Duration> acquire(String client) {
        Instant now = clock.instant();
        expiriesByClient.values().removeIf(expiries -> !expiries.getLast().isAfter(now));
        Deque<Instant> expiries = expiriesByClient.computeIfAbsent(client, key -> new ArrayDeque<>());
        expiries.removeIf(expiry -> !expiry.isAfter(now));
        if (expiries.size() >= maxRequests) {
            return Optional.of(Duration.between(now, expiries.getFirst()));
        }
        expiries.addLast(now.plus(window));
        return Optional.empty();
    }

    /** Counts a request, or fails with 429 and the header {@code Retry-After} if the client has reached its limit. */
    void require(RoutingContext context, String client) {
        acquire(client).ifPresent(wait -> {
            long seconds = wait.toSeconds() + 1;
            context.response().putHeader("retry-after", Long.toString(seconds));
            throw new ProblemException(
                            429,
                            "too-many-queries",
                            "Too many patient queries",
                            "The rate limit for patient queries has been reached. Try again in %d seconds."
                                    .formatted(seconds))
                    .asRetryable();
        });
    }
}
