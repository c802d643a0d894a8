package health.countersign.notification;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;

/** Sends plain HTTP requests and checks the responses against the OpenAPI document. */
final class ContractCheckingHttpClient {
    private static final HttpClient CLIENT = HttpClient.newHttpClient();

    private ContractCheckingHttpClient() {}

    static HttpResponse<String> get(NotificationFixture fixture, String path, String token)
            throws IOException, InterruptedException {
        return OpenApiAssertions.checkResponse(
                CLIENT.send(request(fixture, path, token).build(), HttpResponse.BodyHandlers.ofString()));
    }

    static HttpResponse<String> post(NotificationFixture fixture, String path, String token)
            throws IOException, InterruptedException {
        HttpRequest request = request(fixture, path, token)
                .POST(HttpRequest.BodyPublishers.noBody())
                .build();
        return OpenApiAssertions.checkResponse(CLIENT.send(request, HttpResponse.BodyHandlers.ofString()));
    }

    static HttpRequest.Builder request(NotificationFixture fixture, String path, String token) {
        URI address = URI.create("http://127.0.0.1:" + fixture.port() + path);
        HttpRequest.Builder request = HttpRequest.newBuilder(address);
        return token == null ? request : request.header("authorization", "Bearer " + token);
    }

    static HttpClient client() {
        return CLIENT;
    }
}
