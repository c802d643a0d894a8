package health.countersign.gateway.x12.payer;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.gateway.x12.syntax.ContentIdGenerator;
import java.util.Optional;

/**
 * The files that a payer receives for one version of a Claim.
 *
 * @param x12 the 837; empty if the claim cannot be delivered as X12
 * @param notice a fact about the claim that needs the attention of the payer's staff
 */
record OutboundClaim(PayerClaim claim, String x12, Optional<Notice> notice) {
    /** A notice with its code, such as {@code claim-incomplete}. */
    record Notice(String code, String text) {
        /** Returns the code and the text as one line. */
        String reason() {
            return code + ": " + text.replaceAll("\\p{Cntrl}", " ");
        }
    }

    static OutboundClaim withheld(PayerClaim claim, String code, String text) {
        return new OutboundClaim(claim, "", Optional.of(new Notice(code, text)));
    }

    /** Returns a string that identifies the current version of a Claim and contains no personal data. */
    static String key(JsonNode claim) {
        return ContentIdGenerator.uuid(claim.path("id").asText() + " "
                        + claim.at("/meta/versionId").asText())
                .toString();
    }
}
