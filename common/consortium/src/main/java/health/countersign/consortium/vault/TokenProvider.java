package health.countersign.consortium.vault;

import health.countersign.platform.http.SignerUnavailableException;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/**
 * Holds the token for the key service, which comes from a file or from a Kubernetes login. Use it only on the event
 * loop of its connection. All failures are transient, because an agent may be about to write the file.
 */
final class TokenProvider {
    /** A policy that denies a request also causes status 403, and each login stores a token in the key service. */
    private static final Duration MIN_LOGIN_INTERVAL = Duration.ofSeconds(5);

    private final Vertx vertx;
    private final VaultSettings settings;
    private final VaultHttpClient http;

    private Optional<String> current = Optional.empty();

    /** The latest attempt to get a token, which concurrent requests share. */
    private Future<String> acquisition = Future.succeededFuture();

    private long nextLoginNanos = System.nanoTime();

    TokenProvider(Vertx vertx, VaultSettings settings, VaultHttpClient http) {
        this.vertx = vertx;
        this.settings = settings;
        this.http = http;
    }

    boolean logsIn() {
        return settings.kubernetes().isPresent();
    }

    Optional<String> current() {
        return current;
    }

    void use(String token) {
        current = Optional.of(token);
    }

    /** Returns the token for a request. Waits if the token is being replaced. */
    Future<String> get() {
        return current.isPresent() && acquisition.isComplete() ? Future.succeededFuture(current.get()) : acquire();
    }

    /** Returns the token to use after status 403, which is the rejected token again if there is no other. */
    Future<String> replace(String rejected) {
        if (!current.equals(Optional.of(rejected))) {
            return get();
        }
        if (logsIn() && System.nanoTime() - nextLoginNanos < 0) {
            return acquisition.compose(earlier -> get());
        }
        nextLoginNanos = System.nanoTime() + MIN_LOGIN_INTERVAL.toNanos();
        return acquire();
    }

    private Future<String> acquire() {
        if (acquisition.isComplete()) {
            acquisition = fetch().map(token -> {
                use(token);
                return token;
            });
        }
        return acquisition;
    }

    /** Reads the token file or logs in, without changing the current token. */
    Future<String> fetch() {
        return settings.kubernetes()
                .map(this::logIn)
                .orElseGet(() -> read(settings.tokenFile().orElseThrow(), "vault.token-file"));
    }

    private Future<String> logIn(KubernetesLoginSettings login) {
        return read(login.jwtFile(), "vault.kubernetes.jwt-file")
                .compose(jwt -> http.post(
                        "auth/" + login.mount() + "/login", "", JsonObject.of("role", login.role(), "jwt", jwt)))
                .map(response -> {
                    if (response.section("auth").getValue("client_token") instanceof String token) {
                        return token;
                    }
                    throw new SignerUnavailableException("the Kubernetes login failed: " + response.describeFailure()
                            + "; check 'vault.kubernetes', and the service account and audience of the role '"
                            + login.role() + "'");
                });
    }

    private Future<String> read(Path file, String setting) {
        return vertx.executeBlocking(() -> {
            String text;
            try {
                text = Files.readString(file).strip();
            } catch (IOException unreadable) {
                throw new SignerUnavailableException(
                        "cannot read the token for the key service from %s; check '%s'".formatted(file, setting)
                                + " and the file's permissions");
            }
            if (!text.matches("\\p{Graph}+")) {
                throw new SignerUnavailableException(file + " must contain only the token for the key service");
            }
            return text;
        });
    }
}
