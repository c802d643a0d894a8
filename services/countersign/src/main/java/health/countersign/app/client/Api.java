package health.countersign.app.client;

import health.countersign.client.Response;
import health.countersign.client.RestClient;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import java.net.URI;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** One service over HTTP, for one caller. */
public final class Api {
    private final RestClient service;

    private Api(RestClient service) {
        this.service = service;
    }

    /** A service at an address; {@code token} is asked for each request. */
    public static Api of(Vertx vertx, URI base, Supplier<String> token) {
        return new Api(RestClient.of(vertx, base, () -> Future.succeededFuture(token.get())));
    }

    public Future<Reply> get(String path) {
        return service.get(path).map(Api::reply);
    }

    /** The same, but the service answers only when the result is final, or after this many seconds. */
    public Future<Reply> get(String path, int seconds) {
        return service.get(path, Duration.ofSeconds(seconds)).map(Api::reply);
    }

    /** Sends JSON. The same key and body sent again have no further effect. */
    public Future<Reply> post(String path, Buffer json, Optional<String> idempotencyKey) {
        return service.post(path, json, idempotencyKey).map(Api::reply);
    }

    /** Sends a FHIR Bundle; its entries are answered when they are decided, or after this many seconds. */
    public Future<Response> bundle(String query, Buffer bundle, int seconds) {
        String prefer = "wait=%d, handling=lenient, return=minimal".formatted(seconds);
        return service.post("/fhir" + query, bundle, Map.of("prefer", prefer));
    }

    /**
     * Sends an X12 837 file to a gateway, which answers when each claim has been tried, or after this many seconds.
     *
     * @param withRemittance whether the answer holds an 835 of what insurers have answered
     */
    public Future<Reply> claims(Buffer file, long seconds, boolean withRemittance) {
        return service.post("/v1/claims?remittance=" + withRemittance, file, Map.of("prefer", "wait=" + seconds))
                .map(Api::reply);
    }

    public void close() {
        service.close();
    }

    private static Reply reply(Response response) {
        return new Reply(response.status(), response.body());
    }
}
