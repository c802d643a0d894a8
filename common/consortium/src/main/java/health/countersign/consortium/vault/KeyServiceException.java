package health.countersign.consortium.vault;

/** Thrown if a key in the key service is missing or unsafe, or the settings are wrong. An operator must intervene. */
public final class KeyServiceException extends RuntimeException {
    public KeyServiceException(String message) {
        super(message);
    }
}
