package health.countersign.gateway.journal;

import java.util.Set;

/**
 * The reason why a message is waiting, or why it was refused or rejected.
 *
 * @param text the explanation for staff. It may name the patient, so it is never logged.
 * @param codes the error codes, such as {@code patient-unknown}. Code that reacts to the reason checks these codes,
 *     never the text.
 */
public record UndeliveredReason(String text, Set<String> codes) {
    public static final UndeliveredReason NONE = of("");

    /** The code of a document whose patient identifier is missing, is a placeholder or belongs to another person. */
    public static final String PATIENT_UNIDENTIFIED = "patient-unidentified";

    /** The code of input that cannot be read until a setting names the sender's time zone. */
    public static final String TIME_ZONE_MISSING = "time-zone-missing";

    public UndeliveredReason {
        codes = Set.copyOf(codes);
    }

    /** Returns a reason without an error code. */
    public static UndeliveredReason of(String text) {
        return new UndeliveredReason(text, Set.of());
    }

    /** Returns the reason for input that waits until the given setting names the sender's time zone. */
    public static UndeliveredReason timeZoneMissing(String setting) {
        return of(TIME_ZONE_MISSING, explainMissingZone(setting));
    }

    /** Returns the text of {@link #timeZoneMissing} without its code. */
    public static String explainMissingZone(String setting) {
        return ("The message is held, because it cannot be read without the sender's time zone. Set the gateway setting"
                        + " '%s' to a zone such as America/Chicago, and restart the gateway.")
                .formatted(setting);
    }

    /** Returns a reason whose text starts with its error code. */
    public static UndeliveredReason of(String code, String explanation) {
        return new UndeliveredReason(code + ": " + explanation, Set.of(code));
    }
}
