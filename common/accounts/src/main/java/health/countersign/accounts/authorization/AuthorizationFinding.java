package health.countersign.accounts.authorization;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * A billed item that goes beyond its authorization, or that the payer has denied despite its approval.
 *
 * @param authorization the id of the authorization
 * @param item the sequence number of the bill's item
 * @param denial present if and only if the code is {@link #IGNORED}
 */
public record AuthorizationFinding(
        String authorization, Cause cause, JsonNode bill, int item, Optional<Denial> denial) {
    public static final String EXCEEDED = "authorization-exceeded";
    public static final String IGNORED = "authorization-ignored";

    /**
     * A payer's denial of a billed item.
     *
     * @param response the ClaimResponse or ExplanationOfBenefit
     * @param reason the claim adjustment reason code: 50, 197 or 198
     */
    public record Denial(JsonNode response, String reason) {
        static final String AUTHORIZATION_ABSENT = "197";

        /** The reasons that an approval contradicts: not authorized, not necessary, and authorization exceeded. */
        public static final List<String> REASONS = List.of(AUTHORIZATION_ABSENT, "50", "198");
    }

    /** The cause of a finding. The causes for a bill are ordered by how closely the item matches an approval. */
    public enum Cause {
        CODE("The authorization does not include the billed service."),
        NOT_APPROVED("The billed service was requested, but is not approved."),
        DATE("The date of service is outside the approved period."),
        ENDED("The approval was canceled, revoked or replaced before the date of service."),
        QUANTITY("The total billed quantity exceeds the approved quantity."),
        APPROVED("The payer denied a service that it had approved."),
        APPROVED_IN_GENERAL("The payer denied the service as not authorized. It had issued the bill's authorization"
                + " number, but that approval does not state exactly which services it covers."),
        NUMBER_OMITTED("The payer denied a service that it had approved. The bill has no authorization number.");

        private final String sentence;

        Cause(String sentence) {
            this.sentence = sentence;
        }

        /** Returns an explanation for users. */
        public String sentence() {
            return sentence;
        }

        public String wire() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }

    /** Returns {@link #EXCEEDED} or {@link #IGNORED}, which are also the codes of the review remarks. */
    public String code() {
        return denial.isPresent() ? IGNORED : EXCEEDED;
    }
}
