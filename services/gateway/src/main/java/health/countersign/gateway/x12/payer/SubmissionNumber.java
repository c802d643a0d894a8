package health.countersign.gateway.x12.payer;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.gateway.x12.Claim837Mapper;
import health.countersign.gateway.x12.syntax.ContentIdGenerator;
import java.math.BigInteger;
import java.util.Locale;
import java.util.Optional;

/**
 * The number (BHT03) of the 837 in which a payer receives one version of a claim. The payer returns it in its 277CA.
 * Its 30 characters are the claim frequency code, the Claim's id in base 36, and the start of the version id.
 */
record SubmissionNumber(String text) {
    private static final int RADIX = 36;
    private static final int ID_LENGTH = 25;
    private static final int VERSION_LENGTH = 4;
    private static final int UUID_DIGITS = 32;

    static SubmissionNumber of(JsonNode claim, String frequency) {
        String version =
                ContentIdGenerator.uuid(claim.at("/meta/versionId").asText()).toString();
        return new SubmissionNumber(
                (frequency.charAt(0) + encode(claim.path("id").asText()) + version.substring(0, VERSION_LENGTH))
                        .toUpperCase(Locale.ROOT));
    }

    /** An id that is not a UUID does not fit, so it is hashed. */
    private static String encode(String id) {
        String uuid = id.matches("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}")
                ? id
                : ContentIdGenerator.uuid(id).toString();
        return pad(new BigInteger(uuid.replace("-", ""), 16).toString(RADIX), ID_LENGTH);
    }

    private static String pad(String digits, int length) {
        return "0".repeat(Math.max(0, length - digits.length())) + digits;
    }

    private boolean isValid() {
        return text.matches("[0-9A-Z]{30}");
    }

    /** Returns the id of the Claim. The result matches no Claim if the id was not a UUID. */
    Optional<String> claimId() {
        return Optional.of(text)
                .filter(any -> isValid())
                .map(valid -> new BigInteger(valid.substring(1, 1 + ID_LENGTH), RADIX).toString(16))
                .map(hex -> pad(hex, UUID_DIGITS).replaceFirst("(.{8})(.{4})(.{4})(.{4})", "$1-$2-$3-$4-"));
    }

    boolean isOf(PayerClaim claim) {
        return isValid() && text.regionMatches(true, 1, encode(claim.id()), 0, ID_LENGTH);
    }

    boolean isVoid() {
        return isValid() && text.startsWith(Claim837Mapper.VOID);
    }
}
