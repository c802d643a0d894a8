package health.countersign.member.card;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.domain.CardId;
import health.countersign.domain.ChangeId;
import health.countersign.domain.Digest;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Identifies the original of a Consent that was copied to another card of the same patient. A Consent must be copied
 * because it applies only to the card that holds it: each card has its own keys and reviewers.
 *
 * @param card the card of the original
 * @param id the id of the original on its card
 * @param version the version of the original that was copied
 */
public record ConsentCopyOrigin(CardId card, String id, ChangeId version) {
    private static final String URL = "https://countersign.health/copy-of";
    private static final String PREFIX = "linked-";
    private static final int HASH_LENGTH = 32;
    private static final Pattern COPY_ID = Pattern.compile(PREFIX + "[0-9a-f]{" + HASH_LENGTH + "}");

    /** Returns whether a Consent's id shows that the Consent was copied from another card of the same patient. */
    public static boolean isCopy(String id) {
        return COPY_ID.matcher(id).matches();
    }

    /**
     * Reads the extension in which a copied Consent names its original. Returns empty if the Consent is not a copy, or
     * a client has removed or damaged the extension.
     */
    public static Optional<ConsentCopyOrigin> of(JsonNode consent) {
        return consent.path("extension")
                .valueStream()
                .filter(extension -> extension.path("url").asText().equals(URL))
                .filter(extension -> isCopy(consent.path("id").asText()))
                .flatMap(extension -> parse(extension.path("valueString").asText()).stream())
                .findFirst();
    }

    private static Optional<ConsentCopyOrigin> parse(String origin) {
        String[] parts = origin.split("/", -1);
        try {
            return parts.length == 3
                    ? Optional.of(new ConsentCopyOrigin(new CardId(parts[0]), parts[1], new ChangeId(parts[2])))
                    : Optional.empty();
        } catch (IllegalArgumentException damaged) {
            return Optional.empty();
        }
    }

    /** Returns the id that the copy of this Consent has on the target card. Every organization computes the same id. */
    public String idOn(CardId target) {
        byte[] name = (card + "/" + id + " on " + target).getBytes(StandardCharsets.UTF_8);
        return PREFIX + Digest.of(name).hex().substring(0, HASH_LENGTH);
    }

    /** Adds a FHIR extension to a copied Consent. The extension identifies the original Consent. */
    public void writeTo(ObjectNode consent) {
        consent.putArray("extension")
                .addObject()
                .put("url", URL)
                .put("valueString", card + "/" + id + "/" + version.hex());
    }
}
