package health.countersign.platform.client;

import io.vertx.core.VertxException;

/** Reports that a server responded with an unexpected HTTP status. */
public final class HttpStatusException extends VertxException {
    private static final long serialVersionUID = 1L;

    private final int status;

    public HttpStatusException(int status) {
        super("HTTP status " + status, true);
        this.status = status;
    }

    public int status() {
        return status;
    }
}
