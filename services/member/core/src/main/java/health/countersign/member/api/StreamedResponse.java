package health.countersign.member.api;

import health.countersign.platform.http.ApiResponse;
import health.countersign.platform.http.ProblemException;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.ext.web.RoutingContext;
import java.io.IOException;

/**
 * An HTTP response that streams files. The headers are held back until the first chunk is ready. A failure before that
 * point can therefore still be reported with an HTTP error status.
 */
public final class StreamedResponse {
    private final HttpServerResponse response;
    private final ApiResponse head;
    private Buffer buffered = Buffer.buffer();
    private boolean started;

    public StreamedResponse(RoutingContext context, ApiResponse head) {
        this.response = context.response();
        this.head = head;
    }

    public StreamedResponse add(Buffer text) {
        buffered.appendBuffer(text);
        return this;
    }

    /** Sends the buffered text and then the chunk. Completes when the connection has accepted them. */
    public Future<Void> write(byte[] chunk) {
        if (!started) {
            if (response.headWritten()) {
                return Future.failedFuture(
                        "cannot stream the response: the request timed out and an error response was already sent");
            }
            started = true;
            response.setStatusCode(head.status()).setChunked(!head.headers().containsKey("content-length"));
            head.headers().forEach(response::putHeader);
        }
        Buffer next = buffered.appendBytes(chunk);
        buffered = Buffer.buffer();
        return response.write(next);
    }

    /** Ends the response once the last chunk has been sent. The future does not fail if the client has disconnected. */
    public Future<Void> end(Future<Void> sent) {
        return sent.compose(v -> write(new byte[0]))
                .compose(v -> response.end())
                .recover(failure ->
                        failure instanceof ProblemException ? Future.failedFuture(failure) : ignoreDisconnect(failure));
    }

    private Future<Void> ignoreDisconnect(Throwable failure) {
        return response.closed() || response.ended() || failure instanceof IOException
                ? Future.succeededFuture()
                : Future.failedFuture(failure);
    }
}
