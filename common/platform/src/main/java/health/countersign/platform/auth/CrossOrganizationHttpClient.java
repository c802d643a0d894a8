package health.countersign.platform.auth;

import health.countersign.domain.OrganizationId;
import health.countersign.platform.client.BoundedHttpClient;
import health.countersign.platform.client.BoundedHttpClient.Reply;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.VertxException;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.streams.ReadStream;
import java.net.URI;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeoutException;
import java.util.function.BiFunction;
import java.util.function.Function;

/** HTTP client for the services of other organizations. It obtains a separate token for each service. */
public final class CrossOrganizationHttpClient {
    private static final int MAX_CAUSE_LENGTH = 300;
    private static final int UNAUTHENTICATED = 401;

    private final PeerServiceCallSettings settings;
    private final MemberUrlAndTokenKeyRegistry endpoints;
    private final OutboundTokenProvider tokens;
    private final BoundedHttpClient client;

    /**
     * Creates a client.
     *
     * @param scope the scope of every token
     * @param maxBytes the maximum size of a response body
     */
    public CrossOrganizationHttpClient(Vertx vertx, PeerServiceCallDependencies outbound, String scope, int maxBytes) {
        this.settings = outbound.settings();
        this.endpoints = outbound.endpoints();
        this.tokens = new OutboundTokenProvider(vertx, outbound, scope);
        this.client = new BoundedHttpClient(vertx, settings.timeout(), maxBytes);
    }

    private CrossOrganizationHttpClient(CrossOrganizationHttpClient shared, Duration timeout) {
        this.settings = shared.settings;
        this.endpoints = shared.endpoints;
        this.tokens = shared.tokens;
        this.client = shared.client.withTimeout(timeout);
    }

    /** Returns a client with another timeout that shares this client's connections and tokens. */
    public CrossOrganizationHttpClient withTimeout(Duration timeout) {
        return new CrossOrganizationHttpClient(this, timeout);
    }

    /**
     * Returns whether the organization can be called: it has not left the consortium, and its service URL is known. The
     * URL comes from the settings or from a consortium amendment.
     */
    public boolean hasEndpoint(OrganizationId organization) {
        return address(organization).isPresent() && !endpoints.hasLeft(organization);
    }

    private Optional<URI> address(OrganizationId organization) {
        return Optional.ofNullable(settings.services().get(organization.value()))
                .or(() -> endpoints.address(organization).filter(other -> !organization.equals(endpoints.self())));
    }

    /**
     * Sends a GET request to another organization's service. Call this method only if {@link #hasEndpoint} returns
     * true. If no response arrives, the future fails with a message that explains why.
     *
     * @param path the path and query, such as {@code /v1/cards}
     */
    public Future<Reply> get(OrganizationId service, String path, Map<String, String> headers) {
        return send(service, path, (uri, token) -> client.get(uri, withToken(headers, token)));
    }

    /**
     * Sends a POST request with a JSON body to another organization's service. The precondition and the failures are
     * the same as for {@link #get}.
     */
    public Future<Reply> post(OrganizationId service, String path, Buffer json) {
        return post(service, path, Map.of(), json);
    }

    /** Sends a POST request with a JSON body and additional headers. */
    public Future<Reply> post(OrganizationId service, String path, Map<String, String> headers, Buffer json) {
        Map<String, String> all = new HashMap<>(headers);
        all.put("content-type", "application/json");
        return send(service, path, (uri, token) -> client.post(uri, withToken(all, token), json));
    }

    /**
     * Downloads data from another organization's service. If the status is 200, the body is streamed to {@code reader}.
     * The reader must enforce a size limit. Call this method only if {@link #hasEndpoint} returns true.
     */
    public Future<Void> download(
            OrganizationId service, String path, Function<ReadStream<Buffer>, Future<Void>> reader) {
        return token(service)
                .compose(token -> client.download(
                        uri(service, path), withToken(Map.of(), token), status -> onStatus(service, status), reader));
    }

    private Future<Reply> send(OrganizationId service, String path, BiFunction<String, String, Future<Reply>> request) {
        String uri = uri(service, path);
        return token(service)
                .compose(token -> request.apply(uri, token).recover(failure -> failed("no response", failure)))
                .onSuccess(reply -> onStatus(service, reply.status()));
    }

    private String uri(OrganizationId service, String path) {
        return address(service).orElseThrow().toString().replaceAll("/+$", "") + path;
    }

    private Future<String> token(OrganizationId service) {
        return tokens.tokenFor(service)
                .recover(failure ->
                        failed("cannot get an access token to call another organization's service", failure));
    }

    private void onStatus(OrganizationId service, int status) {
        if (status == UNAUTHENTICATED) {
            tokens.invalidate(service);
        }
    }

    private static Map<String, String> withToken(Map<String, String> headers, String token) {
        Map<String, String> all = new HashMap<>(headers);
        all.put("authorization", "Bearer " + token);
        return all;
    }

    private static <T> Future<T> failed(String what, Throwable failure) {
        return Future.failedFuture(
                new VertxException(what + ": " + truncate(String.valueOf(failure.getMessage())), failure, true));
    }

    /** Returns whether a request of this client failed because a server was too slow. */
    public static boolean isTimeout(Throwable failure) {
        return failure.getCause() instanceof TimeoutException;
    }

    /** Truncates text from another service so that it fits into one of our messages. */
    public static String truncate(String text) {
        return text.length() > MAX_CAUSE_LENGTH ? text.substring(0, MAX_CAUSE_LENGTH) : text;
    }
}
