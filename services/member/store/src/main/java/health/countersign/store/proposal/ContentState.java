package health.countersign.store.proposal;

import java.util.Locale;

/** The availability of a change's content at this organization. */
public enum ContentState {
    /** The content is decrypted and matches the content hash in the change's header. */
    OPEN,
    /** This organization is not allowed to read the change's section. */
    CLOSED,
    /** This organization is allowed to read the content, but the decryption key has not arrived yet. */
    WAITING,
    /**
     * The content is corrupt. The ciphertext and key are present, but decryption fails or its result does not match the
     * hash in the change's header.
     */
    DAMAGED,
    /** The change's content has not appeared in Kafka. */
    UNAVAILABLE,
    /** The content was erased with the approval of all organizations that held it. */
    ERASED;

    private final String wire = name().toLowerCase(Locale.ROOT);

    public static ContentState of(String wire) {
        return valueOf(wire.toUpperCase(Locale.ROOT));
    }

    public String wire() {
        return wire;
    }
}
