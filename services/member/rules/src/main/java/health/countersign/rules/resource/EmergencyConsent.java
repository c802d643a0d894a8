package health.countersign.rules.resource;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.domain.OrganizationId;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The terms of a Consent that records emergency access. A service writes such a Consent without asking the patient.
 *
 * @param reader the organization that obtained access
 * @param until the end of the access, exclusive, unless the Consent is ended earlier
 */
public record EmergencyConsent(OrganizationId reader, Instant since, Instant until) {

    /**
     * The {@code Consent.policyRule} text that marks a Consent as emergency access. Do not reword it, because stored
     * Consents contain this exact text.
     */
    public static final String POLICY = "Opened in an emergency, without the patient's word";

    private static final String STATUS = "status";
    private static final Set<String> ENDED = Set.of("inactive", "rejected");

    /** The elements that clients and the copies on linked cards may alter, because they do not describe the access. */
    private static final List<String> UNPROTECTED = List.of("id", "meta", "text", "extension", "patient", STATUS);

    /** The prefix of the id of a Consent's copy on a linked card. */
    private static final String COPY_PREFIX = "linked-";

    /** Returns the terms of an emergency Consent regardless of its status, or empty for any other resource. */
    public static Optional<EmergencyConsent> of(JsonNode consent) {
        if (!consent.at("/policyRule/text").asText().equals(POLICY) || !StandardConsentForm.isEmergencyOnly(consent)) {
            return Optional.empty();
        }
        JsonNode provision = consent.path("provision");
        try {
            return Optional.of(new EmergencyConsent(
                    new OrganizationId(
                            provision.at("/actor/0/reference/identifier/value").asText()),
                    OffsetDateTime.parse(provision.at("/period/start").asText()).toInstant(),
                    OffsetDateTime.parse(provision.at("/period/end").asText()).toInstant()));
        } catch (DateTimeException | IllegalArgumentException notWrittenByAService) {
            return Optional.empty();
        }
    }

    /**
     * Returns whether an update does more to an emergency Consent than end it. A copy on a linked card may also become
     * active again, which happens if the cards are unlinked and linked again during the emergency.
     */
    public static boolean isRewritten(JsonNode before, JsonNode after) {
        if (of(before).isEmpty()) {
            return false;
        }
        String status = after.path(STATUS).asText();
        boolean allowedStatus = ENDED.contains(status)
                || status.equals(before.path(STATUS).asText())
                || (status.equals("active") && before.path("id").asText().startsWith(COPY_PREFIX));
        return !allowedStatus || !protectedElements(before).equals(protectedElements(after));
    }

    private static JsonNode protectedElements(JsonNode consent) {
        return consent instanceof ObjectNode object ? object.deepCopy().remove(UNPROTECTED) : consent;
    }
}
