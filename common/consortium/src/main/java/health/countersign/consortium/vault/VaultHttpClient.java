package health.countersign.consortium.vault;

import health.countersign.platform.client.BoundedHttpClient;
import health.countersign.platform.client.BoundedHttpClient.Reply;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/** Sends single requests to the key service. Paths start after {@code /v1/}, and an empty token is not sent. */
final class VaultHttpClient {
    private static final int MAX_RESPONSE_BYTES = 4_000_000;

    private final VaultSettings settings;
    private final BoundedHttpClient http;

    /** A response of the key service. The body is empty unless the server sent a JSON object. */
    record Response(String url, int status, JsonObject body) {
        boolean succeeded() {
            return status / 100 == 2;
        }

        /** Returns an object in the body, or an empty object if there is none. */
        JsonObject section(String name) {
            return body.getValue(name) instanceof JsonObject section ? section : new JsonObject();
        }

        String describeFailure() {
            return "the key service responded to %s with HTTP status %d %s"
                    .formatted(url, status, body.getValue("errors", "[]"));
        }
    }

    VaultHttpClient(Vertx vertx, VaultSettings settings, Duration timeout) {
        this.settings = settings;
        this.http = new BoundedHttpClient(vertx, timeout, MAX_RESPONSE_BYTES);
    }

    Future<Response> get(String path, String token) {
        return http.get(settings.urlOf(path), headers(token)).map(reply -> parse(path, reply));
    }

    Future<Response> post(String path, String token, JsonObject body) {
        return http.post(settings.urlOf(path), headers(token), body.toBuffer()).map(reply -> parse(path, reply));
    }

    Future<Response> delete(String path, String token) {
        return http.delete(settings.urlOf(path), headers(token)).map(reply -> parse(path, reply));
    }

    private Map<String, String> headers(String token) {
        Map<String, String> headers =
                new HashMap<>(Map.of("X-Vault-Request", "true", "Content-Type", "application/json"));
        if (!token.isEmpty()) {
            headers.put("X-Vault-Token", token);
        }
        settings.namespace().ifPresent(namespace -> headers.put("X-Vault-Namespace", namespace));
        return headers;
    }

    /** A load balancer can respond with HTML, and status 204 has no body. */
    private Response parse(String path, Reply reply) {
        try {
            return new Response(settings.urlOf(path), reply.status(), new JsonObject(reply.body()));
        } catch (DecodeException notJson) {
            return new Response(settings.urlOf(path), reply.status(), new JsonObject());
        }
    }
}
