package health.countersign.platform.http;

import health.countersign.domain.Sha256;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.ext.web.RoutingContext;
import java.util.HexFormat;
import org.apache.commons.io.IOUtils;
import org.apache.commons.io.function.Uncheck;

/**
 * A static file of a web page. The file is served with a Content-Security-Policy that forbids resources and scripts
 * from other origins.
 *
 * @param hash the SHA-256 hash of the content, in hexadecimal
 * @param connectSources the value of the policy's {@code connect-src} directive, which lists the servers that the
 *     page's scripts may connect to
 */
public record WebFile(String type, Buffer bytes, String hash, String connectSources) {
    private static final String POLICY = "default-src 'none'; script-src 'self'; style-src 'self'; "
            + "img-src 'self' data:; connect-src %s; base-uri 'none'; form-action 'none'; frame-ancestors 'none'";

    /** Reads a classpath resource, such as {@code /dashboard/app.js}. */
    public static WebFile read(String path) {
        return of(path, Buffer.buffer(Uncheck.get(() -> IOUtils.resourceToByteArray(path))));
    }

    /** Creates a file whose content type follows from the extension of its name. */
    public static WebFile of(String name, Buffer bytes) {
        return new WebFile(type(name), bytes, HexFormat.of().formatHex(Sha256.of(bytes.getBytes())), "'self'");
    }

    /** Returns a copy whose scripts may also connect to this origin. */
    WebFile allowOrigin(String origin) {
        return new WebFile(type, bytes, hash, connectSources + " " + origin);
    }

    /** Sends the file, or the status 304 if the browser has this version. Both responses carry the current policy. */
    public void send(RoutingContext context) {
        String etag = '"' + hash + '"';
        HttpServerResponse response = context.response()
                .putHeader("content-type", type)
                .putHeader("content-security-policy", POLICY.formatted(connectSources))
                .putHeader("referrer-policy", "no-referrer")
                .putHeader("x-frame-options", "DENY")
                .putHeader("cross-origin-opener-policy", "same-origin")
                .putHeader("cache-control", "no-cache")
                .putHeader("etag", etag);
        // A proxy that compresses the file adds the prefix of a weak tag, and a cache can list several tags.
        if (context.request().headers().getAll("if-none-match").stream().anyMatch(tags -> tags.contains(etag))) {
            response.setStatusCode(304).end();
        } else {
            response.end(bytes);
        }
    }

    private static String type(String path) {
        return switch (path.substring(path.lastIndexOf('.') + 1)) {
            case "html" -> "text/html; charset=utf-8";
            case "css" -> "text/css; charset=utf-8";
            case "txt" -> "text/plain; charset=utf-8";
            case "svg" -> "image/svg+xml";
            case "pfb", "ttf" -> "application/octet-stream";
            default -> "text/javascript; charset=utf-8";
        };
    }
}
