package health.countersign.app.client;

import health.countersign.domain.OrganizationId;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;
import java.util.function.LongSupplier;

/**
 * Tokens for calling services on behalf of organizations. Each is used for less than half of its life and then
 * replaced.
 */
public final class Tokens {
    private static final long MAX_AGE = Duration.ofMinutes(4).toNanos();

    /** Whose service is called by whom. */
    private record Connection(OrganizationId caller, OrganizationId service) {}

    private record Issued(String token, long at) {}

    private final BiFunction<OrganizationId, OrganizationId, String> issue;
    private final LongSupplier nanoTime;
    private final Map<Connection, Issued> issued = new ConcurrentHashMap<>();

    /** @param issue makes a token of the first organization for the service of the second */
    public Tokens(BiFunction<OrganizationId, OrganizationId, String> issue) {
        this(issue, System::nanoTime);
    }

    Tokens(BiFunction<OrganizationId, OrganizationId, String> issue, LongSupplier nanoTime) {
        this.issue = issue;
        this.nanoTime = nanoTime;
    }

    /** A token that is good for minutes at the organization's own service. */
    public String of(OrganizationId organization) {
        return of(organization, organization);
    }

    /** The same at another's. */
    public String of(OrganizationId caller, OrganizationId service) {
        return issued.compute(
                        new Connection(caller, service),
                        (connection, last) -> last == null || nanoTime.getAsLong() - last.at() > MAX_AGE
                                ? new Issued(issue.apply(caller, service), nanoTime.getAsLong())
                                : last)
                .token();
    }
}
