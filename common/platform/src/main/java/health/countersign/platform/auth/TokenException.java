package health.countersign.platform.auth;

/** A token that proves nothing. The reason is for the log and for tests; callers learn hardly more than that. */
public final class TokenException extends RuntimeException {
    /** Why a token is refused. */
    public enum Reason {
        MALFORMED,
        ALGORITHM,
        UNKNOWN_ISSUER,
        ID_TOKEN,
        KEYS_AWAY,
        UNKNOWN_KEY,
        SIGNATURE,
        AUDIENCE,
        EXPIRED,
        NOT_YET,
        LIVES_TOO_LONG,
        ORGANIZATION,
        LEFT
    }

    private final Reason reason;

    TokenException(Reason reason) {
        super("the token is refused: " + reason, null, false, false);
        this.reason = reason;
    }

    public Reason reason() {
        return reason;
    }
}
