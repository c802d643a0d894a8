package health.countersign.consortium.vault;

import health.countersign.consortium.vault.VaultHttpClient.Response;
import health.countersign.platform.http.SignerUnavailableException;
import io.micrometer.core.instrument.MeterRegistry;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends authenticated, blocking requests to the transit engine. Thread-safe.
 *
 * <p>Callers hold the database's write transaction, so they must not wait for a timeout one after the other. After one
 * request without a response, all requests fail at once until a background probe gets a response.
 */
final class VaultConnection implements AutoCloseable {
    private static final long PROBE_MILLIS = 250;

    /** A login includes a request to Kubernetes. It continues in the background after a caller has stopped waiting. */
    private static final Duration MIN_AUTH_TIMEOUT = Duration.ofSeconds(10);

    private static final Logger LOG = LoggerFactory.getLogger(VaultConnection.class);

    /**
     * A separate event loop, so that a busy service neither delays signatures nor causes false timeouts. Another thread
     * creates it, because Vert.x logs a warning if one of its own threads does.
     */
    private final Context context = CompletableFuture.supplyAsync(
                    () -> Vertx.vertx(new VertxOptions().setEventLoopPoolSize(1).setUseDaemonThread(true))
                            .getOrCreateContext())
            .join();

    private final Vertx vertx = context.owner();
    private final VaultSettings settings;
    private final Duration timeout;
    private final VaultHttpClient http;
    private final VaultHttpClient authHttp;
    private final TokenProvider tokens;

    /** The description of the current outage, or null while the server responds. */
    private final AtomicReference<String> outage = new AtomicReference<>();

    VaultConnection(VaultSettings settings, Duration timeout) {
        this.settings = settings;
        this.timeout = timeout;
        this.http = new VaultHttpClient(vertx, settings, timeout);
        this.authHttp = new VaultHttpClient(vertx, settings, Collections.max(List.of(timeout, MIN_AUTH_TIMEOUT)));
        this.tokens = new TokenProvider(vertx, settings, authHttp);
    }

    /** Renews the token in the background until this connection is closed. */
    void startRenewal(MeterRegistry metrics) {
        TokenRenewer renewer = new TokenRenewer(vertx, authHttp, tokens);
        renewer.registerMetrics(metrics);
        context.runOnContext(v -> renewer.run());
    }

    /** Returns the {@code data} of the response, or empty if the path names no existing object. */
    Optional<JsonObject> get(String path) {
        Response response = send(token -> http.get(inEngine(path), token));
        // A wrong mount also yields 404, but with an error message.
        boolean absent = response.status() == 404
                && new JsonArray().equals(response.body().getValue("errors"));
        return absent ? Optional.empty() : Optional.of(data(response));
    }

    /** Returns the {@code data} of the response, which is empty if the response has no body. */
    JsonObject post(String path, JsonObject body) {
        return data(send(token -> http.post(inEngine(path), token, body)));
    }

    void delete(String path) {
        data(send(token -> http.delete(inEngine(path), token)));
    }

    private String inEngine(String path) {
        return settings.mount() + "/" + path;
    }

    private Response send(Function<String, Future<Response>> request) {
        if (Context.isOnEventLoopThread()) {
            throw new IllegalStateException("the key service must not be called on an event loop");
        }
        String known = outage.get();
        if (known != null) {
            throw new SignerUnavailableException(known);
        }
        CompletableFuture<Response> response = new CompletableFuture<>();
        context.runOnContext(v -> tokens.get()
                .compose(token -> sendWith(token, request))
                .onSuccess(response::complete)
                .onFailure(response::completeExceptionally));
        return await(response);
    }

    /** Repeats the request once if the token is rejected and another one is available. */
    private Future<Response> sendWith(String token, Function<String, Future<Response>> request) {
        return request.apply(token).compose(response -> {
            if (response.status() != 403) {
                return Future.succeededFuture(response);
            }
            return tokens.replace(token)
                    .compose(next -> next.equals(token) ? Future.succeededFuture(response) : request.apply(next));
        });
    }

    private Response await(CompletableFuture<Response> response) {
        try {
            return response.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException failed) {
            throw failed.getCause() instanceof SignerUnavailableException noToken
                    ? noToken
                    : beginOutage(failed.getCause().getMessage());
        } catch (TimeoutException late) {
            throw beginOutage("no response within " + timeout.toMillis() + " ms");
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new SignerUnavailableException("interrupted while waiting for the key service");
        }
    }

    private SignerUnavailableException beginOutage(String cause) {
        String message = "cannot reach the key service at " + settings.url() + ": " + cause;
        if (outage.compareAndSet(null, message)) {
            LOG.atWarn().addKeyValue("failure", message).log("the key service is unavailable");
            context.runOnContext(v -> probeLater());
        }
        return new SignerUnavailableException(message);
    }

    /** Any response ends the outage, so the probe needs neither an existing key nor a token. It waits for a login. */
    private void probeLater() {
        vertx.setTimer(
                PROBE_MILLIS,
                fired -> tokens.get()
                        .otherwise("")
                        .compose(token -> http.get(inEngine("keys/countersign-probe"), token))
                        .onFailure(failure -> probeLater())
                        .onSuccess(response -> {
                            outage.set(null);
                            LOG.atInfo().log("the key service responds again");
                        }));
    }

    private JsonObject data(Response response) {
        if (response.succeeded()) {
            return response.section("data");
        }
        int status = response.status();
        String message = response.describeFailure();
        if (status == 403) {
            String credential = settings.tokenFile()
                    .map(file -> "the token in " + file)
                    .orElse("the role in 'vault.kubernetes.role'");
            throw new SignerUnavailableException(message + "; check " + credential + ", its policy, and 'vault.mount'");
        }
        // A standby that has not caught up responds with 412, and a sealed server with 503.
        throw status >= 500 || status == 412 || status == 429
                ? new SignerUnavailableException(message)
                : new KeyServiceException(message + "; check the settings under 'vault' and the key files");
    }

    @Override
    public void close() {
        outage.set("the connection to the key service is closed");
        vertx.close();
    }
}
