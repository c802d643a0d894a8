package health.countersign.rules.resource;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.domain.Digest;
import health.countersign.domain.OrganizationId;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * A Consent that a service writes to state one restriction of another Consent, its source, in the standard form. Only
 * that form is published in headers (see {@link RestrictingConsent}).
 */
public final class DerivedConsent {
    private static final String STRICTER = "https://countersign.health/stricter-than-source";
    private static final String HL7 = "http://terminology.hl7.org/CodeSystem/";
    private static final String PREFIX = "derived-";
    private static final int HASH_LENGTH = 32;
    private static final Pattern ID = Pattern.compile(PREFIX + "[0-9a-f]{" + HASH_LENGTH + "}-[0-9]{1,2}");
    private static final String SOURCE_PREFIX = PermittingConsent.TYPE + "/";

    private DerivedConsent() {}

    /** Returns whether an id is that of a derived Consent. */
    public static boolean isDerived(String id) {
        return ID.matcher(id).matches();
    }

    /** Returns whether an id is that of a Consent which is derived from the given source on the same card. */
    public static boolean isDerivedFrom(String id, String source) {
        return isDerived(id) && id.startsWith(idPrefix(source));
    }

    /** Returns the id of a derived Consent's source, or empty for any other Consent. */
    public static Optional<String> sourceOf(JsonNode consent) {
        return Optional.of(consent.at("/sourceReference/reference").asText())
                .filter(reference -> reference.startsWith(SOURCE_PREFIX))
                .map(reference -> reference.substring(SOURCE_PREFIX.length()))
                .filter(source -> isDerivedFrom(consent.path("id").asText(), source));
    }

    /** Returns whether a derived Consent withholds more than its source asks for. */
    public static boolean isStricter(JsonNode derived) {
        return derived.path("extension").findValuesAsText("url").contains(STRICTER);
    }

    /**
     * Builds a derived Consent. Every member builds the same one.
     *
     * @param index the position of the restriction among those of the source
     */
    public static ObjectNode of(JsonNode source, int index, RestrictingConsent restriction, boolean stricter) {
        String sourceId = source.path("id").asText();
        ObjectNode consent = JsonNodeFactory.instance.objectNode();
        consent.put("resourceType", PermittingConsent.TYPE).put("id", idPrefix(sourceId) + index);
        if (stricter) {
            consent.putArray("extension").addObject().put("url", STRICTER).put("valueBoolean", true);
        }
        consent.put("status", "active");
        code(consent.putObject("scope"), HL7 + "consentscope", "patient-privacy");
        code(consent.putArray("category").addObject(), "http://loinc.org", "59284-0");
        if (source.has("patient")) {
            consent.set("patient", source.get("patient"));
        }
        consent.putObject("sourceReference").put("reference", SOURCE_PREFIX + sourceId);
        code(
                consent.putObject("policyRule"),
                HL7 + "v3-ActCode",
                restriction.excluded().isEmpty() ? "OPTOUT" : "OPTIN");
        addTerms(consent.putObject("provision").put("type", "deny"), restriction);
        return GuardianRestrictionMark.apply(consent, GuardianRestrictionMark.isValidOn(source));
    }

    private static void addTerms(ObjectNode provision, RestrictingConsent restriction) {
        restriction
                .start()
                .ifPresent(time -> provision.withObjectProperty("period").put("start", time.toString()));
        restriction
                .end()
                .ifPresent(time -> provision.withObjectProperty("period").put("end", time.toString()));
        for (OrganizationId member : restriction.excluded()) {
            ObjectNode actor = provision.withArrayProperty("actor").addObject();
            code(actor.putObject("role"), HL7 + "v3-ParticipationType", "IRCP");
            actor.putObject("reference")
                    .putObject("identifier")
                    .put("system", MemberReferenceResolver.SYSTEM)
                    .put("value", member.value());
        }
    }

    private static void code(ObjectNode concept, String system, String code) {
        concept.putArray("coding").addObject().put("system", system).put("code", code);
    }

    private static String idPrefix(String source) {
        return PREFIX + Digest.of(source.getBytes(StandardCharsets.UTF_8)).hex().substring(0, HASH_LENGTH) + "-";
    }
}
