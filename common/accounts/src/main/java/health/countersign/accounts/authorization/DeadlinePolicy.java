package health.countersign.accounts.authorization;

import java.time.Duration;
import java.time.Instant;
import java.util.List;

/** The time that a payer has to decide a standard request and an urgent request. Each is at most a year. */
public record DeadlinePolicy(Duration standard, Duration urgent) {
    private static final int MAX_DAYS = 365;

    public static final DeadlinePolicy DEFAULT = new DeadlinePolicy(Duration.ofDays(7), Duration.ofDays(3));

    public DeadlinePolicy {
        for (Duration limit : List.of(standard, urgent)) {
            if (limit.isNegative() || limit.isZero() || limit.toDays() > MAX_DAYS) {
                throw new IllegalArgumentException("a deadline must be positive and at most a year, but is " + limit);
            }
        }
    }

    Instant due(AuthorizationEntry request) {
        return request.time().plus(AuthorizationResources.isUrgent(request.resource()) ? urgent : standard);
    }
}
