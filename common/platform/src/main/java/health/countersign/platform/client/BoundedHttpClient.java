package health.countersign.platform.client;

import health.countersign.network.OutboundProxy;
import health.countersign.network.RedirectException;
import health.countersign.network.TlsFailures;
import io.vertx.core.Future;
import io.vertx.core.MultiMap;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.PoolOptions;
import io.vertx.core.http.RequestOptions;
import io.vertx.core.streams.ReadStream;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.IntConsumer;

/**
 * HTTP client for servers that are operated by other parties. A redirect fails with {@link RedirectException}. The
 * client limits both how long a response may take and how large it may be.
 */
public final class BoundedHttpClient {
    private static final int CONNECTIONS = 32;
    private static final int IDLE_TIMEOUT_SECONDS = 30;

    private final Vertx vertx;
    private final HttpClient client;
    private final Duration timeout;
    private final int maxBytes;

    /**
     * Creates a client.
     *
     * @param timeout the limit for a whole request, from connecting to the last byte of the response
     * @param maxBytes the maximum size of a response body
     */
    public BoundedHttpClient(Vertx vertx, Duration timeout, int maxBytes) {
        HttpClientOptions options = new HttpClientOptions().setConnectTimeout((int) timeout.toMillis());
        this.vertx = vertx;
        this.client = vertx.createHttpClient(options, new PoolOptions().setHttp1MaxSize(CONNECTIONS));
        this.timeout = timeout;
        this.maxBytes = maxBytes;
    }

    private BoundedHttpClient(BoundedHttpClient shared, Duration timeout, int maxBytes) {
        this.vertx = shared.vertx;
        this.client = shared.client;
        this.timeout = timeout;
        this.maxBytes = maxBytes;
    }

    /** Returns a client with another timeout that shares this client's connections. */
    public BoundedHttpClient withTimeout(Duration other) {
        return new BoundedHttpClient(this, other, maxBytes);
    }

    /** Returns a client that shares this client's connections, and whose size limit is at most the given one. */
    public BoundedHttpClient withMaxBytes(int limit) {
        return new BoundedHttpClient(this, timeout, Math.min(limit, maxBytes));
    }

    /** The failure of a request whose response body exceeds the client's size limit. */
    public static final class ResponseTooLargeException extends RuntimeException {
        private ResponseTooLargeException(int maxBytes) {
            super("the response exceeds the limit of " + maxBytes + " bytes", null, false, false);
        }
    }

    /** The status, headers and body of a response. */
    public record Reply(int status, MultiMap headers, Buffer body) {}

    public Future<Reply> get(String uri, Map<String, String> headers) {
        return send(HttpMethod.GET, uri, headers, Buffer.buffer());
    }

    public Future<Reply> post(String uri, Map<String, String> headers, Buffer body) {
        return send(HttpMethod.POST, uri, headers, body);
    }

    public Future<Reply> put(String uri, Map<String, String> headers, Buffer body) {
        return send(HttpMethod.PUT, uri, headers, body);
    }

    public Future<Reply> delete(String uri, Map<String, String> headers) {
        return send(HttpMethod.DELETE, uri, headers, Buffer.buffer());
    }

    /**
     * Streams a large response body to the given reader. Fails unless the status is 200. This method enforces only an
     * idle timeout, so the reader must enforce a size limit itself.
     *
     * @param status a callback that receives the HTTP status code, even if it is not 200
     */
    public Future<Void> download(
            String uri,
            Map<String, String> headers,
            IntConsumer status,
            Function<ReadStream<Buffer>, Future<Void>> reader) {
        RequestOptions options = options(HttpMethod.GET, uri, headers);
        HttpClient downloadClient = vertx.createHttpClient(new HttpClientOptions()
                .setConnectTimeout((int) timeout.toMillis())
                .setReadIdleTimeout(IDLE_TIMEOUT_SECONDS));
        return downloadClient
                .request(options)
                .recover(failure -> Future.failedFuture(TlsFailures.explain(failure)))
                .compose(request -> request.send()
                        .compose(response -> {
                            // Without a handler, Vert.x logs the reset of an unread response as an error.
                            response.exceptionHandler(reset -> {});
                            status.accept(response.statusCode());
                            if (RedirectException.isRedirect(response.statusCode())) {
                                return Future.failedFuture(
                                        new RedirectException(response.statusCode(), response.getHeader("location")));
                            }
                            return response.statusCode() == 200
                                    ? reader.apply(response.pause())
                                    : Future.failedFuture(new HttpStatusException(response.statusCode()));
                        })
                        .onFailure(failure -> request.reset()))
                .eventually(downloadClient::close);
    }

    public Future<Void> close() {
        return client.close();
    }

    /**
     * Sends a request. One timeout covers the whole exchange, so that a server cannot keep the request open forever by
     * responding very slowly. After the timeout, a request that is still waiting for a connection is not sent, and
     * the connection of a running request is closed, so that the server can drop its work.
     */
    private Future<Reply> send(HttpMethod method, String uri, Map<String, String> headers, Buffer body) {
        AtomicBoolean abandoned = new AtomicBoolean();
        Future<HttpClientRequest> connected =
                client.request(options(method, uri, headers).setConnectTimeout(timeout.toMillis()));
        return connected
                .recover(failure -> Future.failedFuture(TlsFailures.explain(failure)))
                .compose(request -> abandoned.get()
                        ? Future.<Reply>failedFuture("the request has timed out")
                        : request.send(body).compose(this::read))
                .timeout(timeout.toMillis(), TimeUnit.MILLISECONDS)
                .onFailure(failure -> {
                    abandoned.set(true);
                    connected.onSuccess(HttpClientRequest::reset);
                });
    }

    private static RequestOptions options(HttpMethod method, String uri, Map<String, String> headers) {
        RequestOptions options = OutboundProxy.requestTo(uri).setMethod(method).setFollowRedirects(false);
        headers.forEach(options::putHeader);
        return options;
    }

    private Future<Reply> read(HttpClientResponse response) {
        if (RedirectException.isRedirect(response.statusCode())) {
            return Future.failedFuture(new RedirectException(response.statusCode(), response.getHeader("location")));
        }
        Promise<Reply> reply = Promise.promise();
        Buffer read = Buffer.buffer();
        response.handler(part -> {
            if (read.length() + part.length() > maxBytes) {
                reply.tryFail(new ResponseTooLargeException(maxBytes));
            } else {
                read.appendBuffer(part);
            }
        });
        response.exceptionHandler(reply::tryFail);
        response.endHandler(end -> reply.tryComplete(new Reply(response.statusCode(), response.headers(), read)));
        return reply.future();
    }
}
