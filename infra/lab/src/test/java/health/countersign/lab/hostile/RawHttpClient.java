package health.countersign.lab.hostile;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.UUID;
import java.util.zip.GZIPOutputStream;

/**
 * HTTP client that sends bytes unchanged. Each request uses its own connection, because some test requests make the
 * server close the connection.
 */
final class RawHttpClient {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final int ZEROS = 64 * 1024 * 1024;

    private final URI service;
    private final String token;

    RawHttpClient(URI service, String token) {
        this.service = service;
        this.token = token;
    }

    HttpResponse<String> get(String path) {
        return send(request(path).build());
    }

    HttpResponse<String> post(String path, byte[] body, String type) {
        return send(request(path)
                .header("content-type", type)
                .POST(BodyPublishers.ofByteArray(body))
                .build());
    }

    /** Posts a small gzip body that expands to 64 MB of zero bytes. */
    HttpResponse<String> postGzipBomb(String path) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (OutputStream out = new GZIPOutputStream(bytes)) {
            out.write(new byte[ZEROS]);
        } catch (IOException e) {
            throw new AssertionError(e);
        }
        return send(request(path)
                .header("content-type", "application/json")
                .header("content-encoding", "gzip")
                .POST(BodyPublishers.ofByteArray(bytes.toByteArray()))
                .build());
    }

    private HttpRequest.Builder request(String path) {
        return HttpRequest.newBuilder(URI.create(service + path))
                .timeout(TIMEOUT)
                .header("authorization", "Bearer " + token)
                .header("idempotency-key", UUID.randomUUID().toString());
    }

    private static HttpResponse<String> send(HttpRequest request) {
        return HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .build()
                .sendAsync(request, BodyHandlers.ofString())
                .join();
    }
}
