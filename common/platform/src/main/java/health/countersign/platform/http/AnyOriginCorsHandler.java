package health.countersign.platform.http;

import io.vertx.core.Handler;
import io.vertx.core.http.HttpMethod;
import io.vertx.ext.web.RoutingContext;

/**
 * Sets CORS headers that allow browser apps from any origin to read responses. This is safe because the API
 * authenticates only with bearer tokens, and never with cookies, which a browser would send automatically.
 */
public final class AnyOriginCorsHandler implements Handler<RoutingContext> {
    @Override
    public void handle(RoutingContext context) {
        context.response()
                .putHeader("access-control-allow-origin", "*")
                .putHeader(
                        "access-control-expose-headers",
                        "content-location, etag, last-modified, location, retry-after, warning");
        if (!context.request().method().equals(HttpMethod.OPTIONS)) {
            context.next();
            return;
        }
        context.response()
                .setStatusCode(204)
                .putHeader("access-control-allow-methods", "DELETE, GET, PATCH, POST, PUT")
                .putHeader(
                        "access-control-allow-headers",
                        "accept, authorization, content-type, if-match, if-none-exist, if-none-match, prefer,"
                                + " content-encoding, x-purpose-of-use")
                .putHeader("access-control-max-age", "86400")
                .end();
    }
}
