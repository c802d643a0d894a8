package health.countersign.gateway.journal;

/**
 * A part of a message that the gateway did not apply as it was sent, or that got a clinical warning.
 *
 * @param needsAttention whether a person should look at the warning, because a clinical or financial fact was lost,
 *     doubted or retracted. Otherwise, the warning is a routine note, for example about an unmapped identifier.
 * @param missingType the FHIR resource type of a clinical entry that was not stored at all, or an empty string
 */
public record MessageWarning(boolean needsAttention, String missingType, String text) {
    /** Creates a warning that a person should look at. */
    public static MessageWarning attention(String text) {
        return new MessageWarning(true, "", text);
    }

    /** Creates a warning that a clinical entry, which would have become a resource of this type, was not stored. */
    public static MessageWarning notStored(String resourceType, String text) {
        return new MessageWarning(true, resourceType, text);
    }

    /** Creates a note that needs no action. */
    public static MessageWarning routine(String text) {
        return new MessageWarning(false, "", text);
    }
}
