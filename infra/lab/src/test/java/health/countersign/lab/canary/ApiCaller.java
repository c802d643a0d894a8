package health.countersign.lab.canary;

import static health.countersign.processes.Eventually.eventually;
import static health.countersign.processes.Eventually.until;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.lab.ConsortiumFixtures;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.time.Duration;

/** Sends blocking HTTP requests to one program with one token. */
record ApiCaller(URI address, String token) {
    private static final HttpClient HTTP =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private static final int UNAVAILABLE = 503;

    /**
     * Sends a request once, and returns the response regardless of its status.
     *
     * @param headers names and values, which replace the default headers
     */
    HttpResponse<byte[]> send(String method, String path, String body, String... headers) {
        HttpRequest.Builder request = ConsortiumFixtures.request(address.resolve(path), token)
                .timeout(Duration.ofMinutes(2))
                .method(method, body.isEmpty() ? BodyPublishers.noBody() : BodyPublishers.ofString(body));
        if (!body.isEmpty()) {
            request.header("content-type", contentType(path, body));
        }
        for (int i = 0; i < headers.length; i += 2) {
            request.setHeader(headers[i], headers[i + 1]);
        }
        try {
            return HTTP.send(request.build(), HttpResponse.BodyHandlers.ofByteArray());
        } catch (IOException e) {
            throw new UncheckedIOException(method + " " + path + " failed", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(method + " " + path + " was interrupted", e);
        }
    }

    private static String contentType(String path, String body) {
        return switch (body.charAt(0)) {
            case '{' -> path.startsWith("/fhir") ? "application/fhir+json" : "application/json";
            case '[' -> "application/json-patch+json";
            case '<' -> "application/xml";
            case '_' -> "application/x-www-form-urlencoded";
            default -> "text/plain";
        };
    }

    /** Sends a request until the program is available, and returns the body of its successful response. */
    String require(String method, String path, Object body) {
        HttpResponse<byte[]> response = until(
                () -> send(method, path, body.toString(), "prefer", "wait=20"),
                reply -> reply.statusCode() < UNAVAILABLE);
        String text = new String(response.body(), UTF_8);
        assertThat(response.statusCode()).as("%s %s: %s", method, path, text).isLessThan(300);
        return text;
    }

    JsonObject get(String path) {
        return new JsonObject(require("GET", path, ""));
    }

    JsonObject post(String path, Object body) {
        return new JsonObject(require("POST", path, body));
    }

    /** Waits until the response to a GET request is successful and contains the text. */
    void await(String path, String text) {
        eventually(() -> {
            HttpResponse<byte[]> response = send("GET", path, "");
            String body = new String(response.body(), UTF_8);
            assertThat(response.statusCode() == 200 && body.contains(text))
                    .as("%s%s has %s, in %.600s", address, path, text, body)
                    .isTrue();
        });
    }
}
