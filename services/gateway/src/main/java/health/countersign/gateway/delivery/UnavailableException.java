package health.countersign.gateway.delivery;

/** The organization's service gave no answer that can be used; the same request may succeed later. */
public final class UnavailableException extends RuntimeException {
    /** @param reason a sentence for people */
    public UnavailableException(String reason) {
        super(reason, null, false, false);
    }
}
