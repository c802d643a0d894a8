package health.countersign.store.proposal;

import java.util.Locale;

/** The availability of a change's content at this organization. */
public enum ContentState {
    /** The content is decrypted and matches the content hash in the change's header. */
    OPEN,
    /** This organization is not a reader of the section. */
    CLOSED,
    /** This organization is a reader, but its key has not arrived yet. */
    WAITING,
    /**
     * The ciphertext and key are present, but do not yield content that matches the content hash in the change's
     * header.
     */
    DAMAGED,
    /** The content has not appeared in the event log. */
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
