package health.countersign.rules.resource;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.domain.Digest;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.util.Set;

/**
 * The extension with which a service marks a denying Consent that a guardian has recorded. A denial without a valid
 * mark counts as the patient's own.
 *
 * <p>The mark holds a hash of the Consent's status and provision. It therefore becomes invalid if somebody changes
 * these terms and leaves the mark in place.
 */
public final class GuardianRestrictionMark {
    /** The URL of the extension. */
    public static final String URL = "https://countersign.health/recorded-by-guardian";

    private static final String EXTENSION = "extension";
    private static final Set<String> ENDED = Set.of("inactive", "rejected", "entered-in-error");

    private GuardianRestrictionMark() {}

    /**
     * Returns whether a resource is a Consent that denies anything and has not been ended, even if it is not enforced.
     */
    public static boolean isDenial(JsonNode resource) {
        return resource.path("resourceType").asText().equals(PermittingConsent.TYPE)
                && !ENDED.contains(resource.path("status").asText())
                && (resource.path("provision").findValuesAsText("type").contains("deny")
                        || resource.path("policyRule").findValuesAsText("code").contains("OPTOUT")
                        || RefusalInterpreter.refusesSharing(resource));
    }

    /** Returns the hash of a Consent's terms. A copy on a linked card has the same hash as its original. */
    public static String terms(JsonNode consent) {
        String text = consent.path("status").asText() + " " + consent.path("provision");
        return Digest.of(text.getBytes(StandardCharsets.UTF_8)).hex();
    }

    /** Returns whether a Consent has a mark that matches its terms. */
    public static boolean isValidOn(JsonNode consent) {
        return consent.path(EXTENSION)
                .valueStream()
                .filter(GuardianRestrictionMark::isMark)
                .anyMatch(mark -> mark.path("valueString").asText().equals(terms(consent)));
    }

    /** Returns a copy of a Consent that has the mark only if it is a denial and {@code byGuardian} is true. */
    public static ObjectNode apply(JsonNode consent, boolean byGuardian) {
        ObjectNode result = consent.deepCopy();
        boolean isMarked = byGuardian && isDenial(consent);
        if (!isMarked && consent.path(EXTENSION).valueStream().noneMatch(GuardianRestrictionMark::isMark)) {
            return result;
        }
        ArrayNode extensions = result.putArray(EXTENSION);
        consent.path(EXTENSION).valueStream().filter(other -> !isMark(other)).forEach(extensions::add);
        if (isMarked) {
            extensions.addObject().put("url", URL).put("valueString", terms(consent));
        }
        return extensions.isEmpty() ? result.without(EXTENSION) : result;
    }

    private static boolean isMark(JsonNode extension) {
        return extension.path("url").asText().equals(URL);
    }
}
