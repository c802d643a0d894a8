package health.countersign.consortium.vault;

import health.countersign.platform.client.BoundedHttpClient;
import health.countersign.platform.client.BoundedHttpClient.Reply;
import health.countersign.platform.http.SignerUnavailableException;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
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
    private static final int MAX_RESPONSE_BYTES = 4_000_000;
    private static final long PROBE_MILLIS = 250;
    private static final Logger LOG = LoggerFactory.getLogger(VaultConnection.class);

    /**
     * A separate event loop, so that a busy service neither delays signatures nor causes false timeouts. Another thread
     * creates it, because Vert.x logs a warning if one of its own threads does.
     */
    private final Vertx vertx = CompletableFuture.supplyAsync(
                    () -> Vertx.vertx(new VertxOptions().setEventLoopPoolSize(1).setUseDaemonThread(true)))
            .join();

    private final VaultSettings settings;
    private final Duration timeout;
    private final BoundedHttpClient http;

    /** The description of the current outage, or null while the server responds. */
    private final AtomicReference<String> outage = new AtomicReference<>();

    private volatile String token;

    VaultConnection(VaultSettings settings, Duration timeout) {
        this.settings = settings;
        this.timeout = timeout;
        this.http = new BoundedHttpClient(vertx, timeout, MAX_RESPONSE_BYTES);
    }

    /** Returns the {@code data} of the response, or empty if the path names no existing object. */
    Optional<JsonObject> get(String path) {
        Reply reply = send(headers -> http.get(settings.urlOf(path), headers));
        // A wrong mount also yields 404, but with an error message.
        boolean absent =
                reply.status() == 404 && new JsonArray().equals(json(reply).getValue("errors"));
        return absent ? Optional.empty() : Optional.of(data(path, reply));
    }

    /** Returns the {@code data} of the response, which is empty if the response has no body. */
    JsonObject post(String path, JsonObject body) {
        Buffer bytes = body.toBuffer();
        return data(path, send(headers -> http.post(settings.urlOf(path), headers, bytes)));
    }

    void delete(String path) {
        data(path, send(headers -> http.delete(settings.urlOf(path), headers)));
    }

    private Reply send(Function<Map<String, String>, Future<Reply>> request) {
        if (Context.isOnEventLoopThread()) {
            throw new IllegalStateException("the key service must not be called on an event loop");
        }
        String known = outage.get();
        if (known != null) {
            throw new SignerUnavailableException(known);
        }
        String used = token == null ? readToken() : token;
        Reply reply = exchange(request, headers(used));
        return reply.status() == 403 && !readToken().equals(used) ? exchange(request, headers(token)) : reply;
    }

    private Reply exchange(Function<Map<String, String>, Future<Reply>> request, Map<String, String> headers) {
        CompletableFuture<Reply> reply = new CompletableFuture<>();
        vertx.runOnContext(v -> Future.succeededFuture(headers)
                .compose(request)
                .onSuccess(reply::complete)
                .onFailure(reply::completeExceptionally));
        try {
            return reply.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException failed) {
            throw beginOutage(failed.getCause().getMessage());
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
            probeLater();
        }
        return new SignerUnavailableException(message);
    }

    /** Any response ends the outage, so the key that the probe requests need not exist. */
    private void probeLater() {
        vertx.setTimer(
                PROBE_MILLIS,
                fired -> http.get(settings.urlOf("keys/countersign-probe"), headers(token))
                        .onFailure(failure -> probeLater())
                        .onSuccess(reply -> {
                            outage.set(null);
                            LOG.atInfo().log("the key service responds again");
                        }));
    }

    private Map<String, String> headers(String accessToken) {
        Map<String, String> headers = new HashMap<>(
                Map.of("X-Vault-Token", accessToken, "X-Vault-Request", "true", "Content-Type", "application/json"));
        settings.namespace().ifPresent(namespace -> headers.put("X-Vault-Namespace", namespace));
        return headers;
    }

    /** A missing token is a transient failure, because an agent may be about to write the file. */
    private String readToken() {
        String text;
        try {
            text = Files.readString(settings.tokenFile()).strip();
        } catch (IOException unreadable) {
            throw new SignerUnavailableException("cannot read the key service's token from " + settings.tokenFile()
                    + "; check 'vault.token-file' and the file's permissions");
        }
        if (!text.matches("\\p{Graph}+")) {
            throw new SignerUnavailableException(settings.tokenFile() + " must contain only the key service's token");
        }
        token = text;
        return text;
    }

    private JsonObject data(String path, Reply reply) {
        int status = reply.status();
        JsonObject body = json(reply);
        if (status / 100 == 2) {
            return body.getValue("data") instanceof JsonObject data ? data : new JsonObject();
        }
        String message = "the key service responded to %s with HTTP status %d %s"
                .formatted(settings.urlOf(path), status, body.getValue("errors", "[]"));
        if (status == 403) {
            throw new SignerUnavailableException(
                    message + "; check the token in " + settings.tokenFile() + ", its policy, and 'vault.mount'");
        }
        // A standby that has not caught up responds with 412, and a sealed server with 503.
        throw status >= 500 || status == 412 || status == 429
                ? new SignerUnavailableException(message)
                : new KeyServiceException(message + "; check the settings under 'vault' and the key files");
    }

    /** A load balancer can respond with HTML, and status 204 has no body. */
    private static JsonObject json(Reply reply) {
        try {
            return new JsonObject(reply.body());
        } catch (DecodeException notJson) {
            return new JsonObject();
        }
    }

    @Override
    public void close() {
        outage.set("the connection to the key service is closed");
        vertx.close();
    }
}
