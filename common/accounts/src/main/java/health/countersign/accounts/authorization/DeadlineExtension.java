package health.countersign.accounts.authorization;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.fhir.value.FhirJson;
import java.util.Optional;

/**
 * The additional time that a payer takes in a pended decision.
 *
 * @param days from 1 to {@link #MAX_DAYS}
 */
public record DeadlineExtension(AuthorizationEntry decision, int days, String reason) {
    /** The extension on a ClaimResponse. Its parts are {@code days} (positiveInt) and {@code reason} (string). */
    public static final String URL = "https://countersign.health/deadline-extension";

    public static final int MAX_DAYS = 14;

    /** Returns the extension that a decision states, or empty if it has none with valid days and a reason. */
    static Optional<DeadlineExtension> of(AuthorizationEntry decision) {
        JsonNode extension = FhirJson.extension(decision.resource(), URL);
        int days =
                FhirJson.extension(extension, "days").path("valuePositiveInt").asInt();
        String reason =
                FhirJson.extension(extension, "reason").path("valueString").asText();
        return days >= 1 && days <= MAX_DAYS && !reason.isBlank()
                ? Optional.of(new DeadlineExtension(decision, days, reason))
                : Optional.empty();
    }
}
