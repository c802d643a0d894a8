package health.countersign.client;

import static java.util.Objects.requireNonNullElseGet;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.PoolOptions;
import io.vertx.ext.web.client.HttpRequest;
import io.vertx.ext.web.client.HttpResponse;
import io.vertx.ext.web.client.WebClient;
import io.vertx.ext.web.client.WebClientOptions;
import java.net.URI;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/** Any route of one service, for one caller. Each request is sent once, and its answer comes as it is. */
public final class RestClient implements AutoCloseable {
    private static final int CONNECTIONS = 64;
    private static final long TIMEOUT_MILLISECONDS = 60_000;

    private final WebClient client;
    private final String address;
    private final Supplier<Future<String>> tokens;
    private final Optional<String> purpose;

    private RestClient(WebClient client, String address, Supplier<Future<String>> tokens, Optional<String> purpose) {
        this.client = client;
        this.address = address;
        this.tokens = tokens;
        this.purpose = purpose;
    }

    /**
     * A service at an address.
     *
     * @param tokens is asked for a bearer token before each request
     */
    public static RestClient of(Vertx vertx, URI address, Supplier<Future<String>> tokens) {
        WebClientOptions options = new WebClientOptions().setKeepAlive(true).setDecompressionSupported(true);
        WebClient client = WebClient.create(vertx, options, new PoolOptions().setHttp1MaxSize(CONNECTIONS));
        return new RestClient(client, address(address), tokens, Optional.empty());
    }

    /** The beginning of all addresses of a service. */
    static String address(URI service) {
        boolean http = "http".equals(service.getScheme()) || "https".equals(service.getScheme());
        if (!http || service.getRawAuthority() == null) {
            throw new IllegalArgumentException(
                    service + " is not the address of a service, such as https://example.org");
        }
        return service.toString().replaceFirst("/+$", "");
    }

    /** The same service, told with each request what it is for. */
    RestClient withPurpose(String code) {
        return new RestClient(client, address, tokens, Optional.of(code));
    }

    public Future<Response> get(String path) {
        return send(HttpMethod.GET, path, HttpRequest::send);
    }

    /** The same for what a service tells as soon as it is final, or as it stands after so many whole seconds. */
    public Future<Response> get(String path, Duration wait) {
        return send(
                HttpMethod.GET,
                path,
                request ->
                        request.putHeader("prefer", "wait=" + wait.toSeconds()).send());
    }

    /** Sends a body of JSON; the same key and body again do nothing twice. */
    public Future<Response> post(String path, Buffer json, Optional<String> idempotencyKey) {
        return post(
                path,
                json,
                idempotencyKey.map(key -> Map.of("idempotency-key", key)).orElse(Map.of()));
    }

    /** Sends a body of JSON with headers such as {@code Prefer}. */
    public Future<Response> post(String path, Buffer json, Map<String, String> headers) {
        return send(HttpMethod.POST, path, request -> {
            headers.forEach(request::putHeader);
            return request.putHeader("content-type", "application/json").sendBuffer(json);
        });
    }

    private Future<Response> send(
            HttpMethod method, String path, Function<HttpRequest<Buffer>, Future<HttpResponse<Buffer>>> how) {
        return Future.succeededFuture()
                .compose(v -> tokens.get())
                .compose(token -> {
                    HttpRequest<Buffer> request = client.requestAbs(method, address + path)
                            .timeout(TIMEOUT_MILLISECONDS)
                            .bearerTokenAuthentication(token);
                    purpose.ifPresent(code -> request.putHeader("x-purpose-of-use", code));
                    return how.apply(request);
                })
                .map(got -> new Response(
                        got.statusCode(), got.headers(), requireNonNullElseGet(got.body(), Buffer::buffer)));
    }

    @Override
    public void close() {
        client.close();
    }
}
