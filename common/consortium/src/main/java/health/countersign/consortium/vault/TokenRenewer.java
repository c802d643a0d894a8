package health.countersign.consortium.vault;

import health.countersign.consortium.vault.VaultHttpClient.Response;
import health.countersign.platform.http.SignerUnavailableException;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.vertx.core.AsyncResult;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a service's token valid in the background, and reports its remaining time as a metric. It renews the token,
 * switches to a new token in the token file, and logs in again if a token from a login cannot be renewed. It runs on
 * the event loop of its connection.
 */
final class TokenRenewer {
    private static final long TICK_MILLIS = 1_000;
    private static final double MAX_INTERVAL_SECONDS = 60;
    private static final Logger LOG = LoggerFactory.getLogger(TokenRenewer.class);

    private final Vertx vertx;
    private final VaultHttpClient http;
    private final TokenProvider tokens;

    private volatile Lease lease = Lease.UNKNOWN;

    /** The current token and the content of the token file at the last refresh. A change causes a refresh at once. */
    private List<Optional<String>> refreshedTokens = List.of();

    private double nextRefresh;
    private int failures;
    private String lastWarning = "";

    /**
     * The validity of a token in seconds.
     *
     * @param lifetime the time to live with which the token was created
     * @param expiration the value of {@link #now} at which the token expires, which is infinite for a root token
     */
    private record Lease(String token, double lifetime, double expiration) {
        static final Lease UNKNOWN = new Lease("", Double.NaN, Double.NaN);

        double remaining() {
            return Math.max(0, expiration - now());
        }
    }

    TokenRenewer(Vertx vertx, VaultHttpClient http, TokenProvider tokens) {
        this.vertx = vertx;
        this.http = http;
        this.tokens = tokens;
    }

    void registerMetrics(MeterRegistry metrics) {
        Gauge.builder("countersign.vault.token.remaining.seconds", () -> lease.remaining())
                .description("time until the token for the key service expires, or NaN if it is unknown")
                .register(metrics);
        Gauge.builder("countersign.vault.token.lifetime.seconds", () -> lease.lifetime())
                .description("time to live with which the token for the key service was created")
                .register(metrics);
    }

    /** Refreshes the token if that is due, and repeats the check until the event loop is closed. */
    void run() {
        Future<String> file = tokens.logsIn() ? Future.succeededFuture() : tokens.fetch();
        file.transform(read -> refreshIfDue(Optional.ofNullable(read.result())))
                .onComplete(done -> vertx.setTimer(TICK_MILLIS, fired -> run()));
    }

    private Future<Void> refreshIfDue(Optional<String> inFile) {
        List<Optional<String>> seen = List.of(tokens.current(), inFile);
        if (!seen.equals(refreshedTokens)) {
            refreshedTokens = seen;
            failures = 0;
        } else if (now() < nextRefresh) {
            return Future.succeededFuture();
        }
        return tokens.get()
                .compose(token -> renew(token).transform(renewal -> replaceIfNeeded(token, renewal)))
                .andThen(this::scheduleRefresh);
    }

    /** A replacement is used only after the key service has accepted it, because the old token may still work. */
    private Future<Void> replaceIfNeeded(String token, AsyncResult<Void> renewal) {
        if (tokens.logsIn() && renewal.succeeded() && lease.remaining() >= lease.lifetime() / 2) {
            return Future.succeededFuture();
        }
        return tokens.fetch().compose(next -> {
            if (next.equals(token)) {
                return renewal.succeeded() ? Future.succeededFuture() : Future.failedFuture(renewal.cause());
            }
            return lookUp(next).map(description -> {
                tokens.use(next);
                lease = leaseOf(next, description);
                return null;
            });
        });
    }

    private Future<Void> renew(String token) {
        if (!lease.token().equals(token)) {
            lease = Lease.UNKNOWN;
        }
        return lookUp(token).compose(description -> {
            lease = leaseOf(token, description);
            if (!description.getBoolean("renewable", false)) {
                return Future.succeededFuture();
            }
            return http.post("auth/token/renew-self", token, new JsonObject()).map(response -> {
                long granted = require(response, "auth", "lease_duration").getLong("lease_duration");
                lease = new Lease(token, lease.lifetime(), now() + granted);
                return null;
            });
        });
    }

    private Future<JsonObject> lookUp(String token) {
        return http.get("auth/token/lookup-self", token).map(response -> require(response, "data", "ttl"));
    }

    private static Lease leaseOf(String token, JsonObject description) {
        boolean expires = description.getValue("expire_time") != null;
        return new Lease(
                token,
                description.getLong("creation_ttl", 0L),
                expires ? now() + description.getLong("ttl") : Double.POSITIVE_INFINITY);
    }

    private static JsonObject require(Response response, String section, String number) {
        if (!response.succeeded() || !(response.section(section).getValue(number) instanceof Number)) {
            throw new SignerUnavailableException(response.describeFailure()
                    + "; check that the token is valid and has the policy from docs/operations/guide.md");
        }
        return response.section(section);
    }

    /** Several attempts fit into the remaining time, so that a short outage does not let the token expire. */
    private void scheduleRefresh(AsyncResult<Void> refresh) {
        double remaining = lease.remaining();
        double interval = remaining > 0 ? Math.min(remaining / 3, MAX_INTERVAL_SECONDS) : MAX_INTERVAL_SECONDS;
        failures = refresh.succeeded() ? 0 : failures + 1;
        nextRefresh = now() + (refresh.succeeded() ? interval : Math.min(interval, Math.pow(2, failures - 1)));
        if (refresh.failed()) {
            warnOnce(String.valueOf(refresh.cause().getMessage()));
        } else if (remaining < lease.lifetime() / 4) {
            warnOnce("the token expires soon, and is not renewable or has reached its maximum TTL; replace it");
        } else {
            lastWarning = "";
        }
    }

    private void warnOnce(String failure) {
        if (!failure.equals(lastWarning)) {
            lastWarning = failure;
            LOG.atWarn().addKeyValue("failure", failure).log("cannot renew or replace the token for the key service");
        }
    }

    /** Returns monotonic time in seconds, so that the clocks of the service and the key service need not agree. */
    private static double now() {
        return (double) System.nanoTime() / TimeUnit.SECONDS.toNanos(1);
    }
}
