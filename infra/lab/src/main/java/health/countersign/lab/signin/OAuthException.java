package health.countersign.lab.signin;

import java.util.Map;

/** A rejected OAuth request, with its error code (RFC 6749, sections 4.1.2.1 and 5.2). */
final class OAuthException extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final String error;

    OAuthException(String error, String description) {
        super(description);
        this.error = error;
    }

    OAuthException(String error, String description, Throwable cause) {
        super(description, cause);
        this.error = error;
    }

    /** Returns the parameters of the error response. */
    Map<String, String> parameters() {
        return Map.of("error", error, "error_description", getMessage());
    }
}
