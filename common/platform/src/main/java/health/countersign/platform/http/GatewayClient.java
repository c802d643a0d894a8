package health.countersign.platform.http;

import health.countersign.network.OutboundProxy;
import health.countersign.network.RedirectException;
import health.countersign.network.TlsFailures;
import health.countersign.platform.auth.GatewayLocation;
import io.vertx.core.Future;
import io.vertx.core.MultiMap;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpMethod;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Client for the HTTP API of the organization's own gateway. It has no credentials and follows no redirects. */
public final class GatewayClient {
    /** The problem code for an organization without a gateway. */
    public static final String NOT_CONFIGURED = "gateway-not-configured";

    private static final Logger LOG = LoggerFactory.getLogger(GatewayClient.class);
    private static final long CONNECT_MILLIS = 5_000;
    private static final long IDLE_MILLIS = 60_000;
    private static final List<String> RESPONSE_HEADERS =
            List.of("content-type", "etag", "last-modified", "link", "location", "retry-after", "x-committed-changes");

    private final Vertx vertx;
    private final GatewayLocation location;
    private HttpClient client;

    /** Creates a client, which must be used on one event loop. It is closed together with its verticle. */
    public GatewayClient(Vertx vertx, GatewayLocation location) {
        this.vertx = vertx;
        this.location = location;
    }

    /**
     * Sends a request once, and returns the gateway's response. Fails with a {@link ProblemException} if the
     * organization has no gateway, or if the gateway cannot be reached or does not accept the token.
     */
    public Future<ApiResponse> send(HttpMethod method, String path, MultiMap headers, Buffer body) {
        return address()
                .compose(address -> client().request(OutboundProxy.requestTo(address.replaceFirst("/+$", "") + path)
                        .setMethod(method)
                        .setHeaders(headers)
                        .setConnectTimeout(CONNECT_MILLIS)
                        .setIdleTimeout(IDLE_MILLIS)))
                .compose(request -> request.send(body).compose(GatewayClient::read))
                .recover(failure ->
                        Future.failedFuture(failure instanceof ProblemException ? failure : unavailable(failure)));
    }

    /** Returns whether the organization has a gateway, which need not be running. */
    public Future<Boolean> isConfigured() {
        return address().map(true).otherwise(false);
    }

    private HttpClient client() {
        if (client == null) {
            client = vertx.createHttpClient();
        }
        return client;
    }

    private Future<String> address() {
        return location.url()
                .map(url -> Future.succeededFuture(url.toString()))
                .or(() -> location.addressFile().map(this::readAddress))
                .orElseGet(() -> notConfigured("Set 'auth.gateway.url' in the settings of this service."));
    }

    /** Reads the file for each request, because the gateway may get another port each time it starts. */
    private Future<String> readAddress(Path file) {
        String name = file.toAbsolutePath().toString();
        return vertx.fileSystem()
                .exists(name)
                .compose(exists -> exists
                        ? vertx.fileSystem()
                                .readFile(name)
                                .map(text -> text.toString().strip())
                        : notConfigured("No gateway has been started for this organization."));
    }

    private static Future<ApiResponse> read(HttpClientResponse response) {
        if (RedirectException.isRedirect(response.statusCode())) {
            return Future.failedFuture(new RedirectException(response.statusCode(), response.getHeader("location")));
        }
        // A client would take a forwarded 401 for the end of its session.
        if (response.statusCode() == 401) {
            return Future.failedFuture(new ProblemException(
                    502,
                    "gateway-token-refused",
                    "Gateway refused the token",
                    "The gateway does not accept a token that this service accepts. Give both programs the same"
                            + " 'auth.audience' and 'auth.issuers'."));
        }
        Map<String, String> headers = RESPONSE_HEADERS.stream()
                .filter(response.headers()::contains)
                .collect(Collectors.toMap(name -> name, response::getHeader));
        return response.body().map(body -> new ApiResponse(response.statusCode(), headers, body));
    }

    private static Future<String> notConfigured(String detail) {
        return Future.failedFuture(new ProblemException(404, NOT_CONFIGURED, "No gateway", detail));
    }

    private static ProblemException unavailable(Throwable failure) {
        LOG.atWarn()
                .addKeyValue("failure", TlsFailures.explain(failure).toString())
                .log("failed to forward a request to the gateway");
        return new ProblemException(
                        502,
                        "gateway-unavailable",
                        "Gateway unavailable",
                        failure instanceof RedirectException
                                ? "The gateway's URL responded with a redirect. Correct the setting 'auth.gateway.url'."
                                : "The gateway did not respond. If the request was to change a message or a"
                                        + " subscription, check its state before you repeat it.")
                .asRetryable();
    }
}
