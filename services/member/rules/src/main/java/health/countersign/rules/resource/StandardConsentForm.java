package health.countersign.rules.resource;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.fhir.value.FhirReference;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Recognizes the standard forms of a FHIR R4 Consent, which permit or deny access to the whole record. A standard
 * permit grants access, and a standard denial is published in the header of its change. {@link RefusalInterpreter}
 * reduces every other refusal to standard denials.
 *
 * <p>These forms are part of the protocol: a reviewer refuses a header that differs from its own reading of the
 * Consents. Change them only under a new protocol feature.
 */
final class StandardConsentForm {
    private static final String HL7 = "http://terminology.hl7.org/CodeSystem/";
    private static final String ACT_CODE = HL7 + "v3-ActCode";
    private static final String EMERGENCY_CATEGORY = "EMRGONLY";
    private static final String EMERGENCY_PURPOSE = "ETREAT";

    /**
     * The elements that {@code Consent.provision} may contain. Other elements express finer restrictions, which
     * Countersign cannot enforce because it grants access only to whole sections of a card.
     */
    private static final Set<String> PROVISION_ELEMENTS = Set.of("type", "actor", "period", "purpose", "securityLabel");

    private static final Set<String> DENIAL_ELEMENTS = Set.of("type", "actor", "period", "action");
    private static final Set<String> SHARING_ACTIONS = Set.of("access", "disclose");
    private static final String OPT_OUT = "OPTOUT";

    private static final Set<String> PERIOD_ELEMENTS = Set.of("start", "end");
    private static final Set<String> TREATMENT_PURPOSES = Set.of("TREAT", EMERGENCY_PURPOSE);
    private static final Set<String> RECIPIENT_ROLES = Set.of("IRCP", "PRCP");
    private static final Set<String> ACCESS_CATEGORIES =
            Set.of("IDSCL", "INFA", "INFAO", "INFASO", "IRDSCL", "OPTIN", EMERGENCY_CATEGORY);

    private StandardConsentForm() {}

    /**
     * Returns whether a Consent is active, permits access, and has only limits that the system supports.
     */
    static boolean isPermit(JsonNode consent) {
        return isActivePrivacyConsent(consent)
                && all(consent.path("category"), StandardConsentForm::isAccessCategory)
                && isOptIn(consent)
                && isUnrestricted(consent.path("provision"))
                && !(isEmergencyOnly(consent) && consent.path("provision").has("securityLabel"));
    }

    /**
     * Returns whether a Consent denies access to the whole record, either to the recipients that it names or, if it
     * names none, to everyone.
     */
    static boolean isDenial(JsonNode consent) {
        JsonNode provision = consent.path("provision");
        boolean denies = provision.isMissingNode()
                ? codes(consent.path("policyRule"), ACT_CODE).equals(List.of(OPT_OUT))
                : isUnrestrictedDenial(provision);
        return denies
                && isActivePrivacyConsent(consent)
                && all(
                        consent.path("category"),
                        category -> isAccessCategory(category)
                                || codes(category, ACT_CODE).equals(List.of(OPT_OUT)));
    }

    private static boolean isUnrestrictedDenial(JsonNode provision) {
        JsonNode period = provision.path("period");
        JsonNode actions = provision.path("action");
        return provision.path("type").asText().equals("deny")
                && hasOnly(provision, DENIAL_ELEMENTS)
                && (period.isMissingNode() || hasOnly(period, PERIOD_ELEMENTS))
                && all(provision.path("actor"), StandardConsentForm::isRecipient)
                && (actions.isMissingNode()
                        || actions.valueStream()
                                .flatMap(action -> codes(action, HL7 + "consentaction").stream())
                                .anyMatch(SHARING_ACTIONS::contains));
    }

    private static boolean isActivePrivacyConsent(JsonNode consent) {
        return consent.path("status").asText().equals("active")
                && !consent.has("implicitRules")
                && consent.findValue("modifierExtension") == null
                && isAbsentOrCoded(consent.path("scope"), HL7 + "consentscope", Set.of("patient-privacy"))
                && all(
                        consent.path("verification"),
                        entry -> entry.path("verified").booleanValue());
    }

    /** Returns whether a Consent permits access in emergencies only. */
    static boolean isEmergencyOnly(JsonNode consent) {
        JsonNode purposes = consent.path("provision").path("purpose");
        return (!purposes.isEmpty()
                        && all(
                                purposes,
                                purpose -> purpose.path("code").asText().equals(EMERGENCY_PURPOSE)))
                || consent.path("category")
                        .valueStream()
                        .anyMatch(category -> codes(category, ACT_CODE).contains(EMERGENCY_CATEGORY));
    }

    /**
     * Returns whether a {@code Consent.category} value is acceptable for a Consent that grants access to the record.
     * Locally defined categories are accepted. HL7 codes for other purposes, such as research or advance directives,
     * are not.
     */
    private static boolean isAccessCategory(JsonNode category) {
        return ACCESS_CATEGORIES.containsAll(codes(category, ACT_CODE))
                && codes(category, HL7 + "consentcategorycodes").stream().allMatch("npp"::equals);
    }

    /**
     * Returns whether the Consent's policy is known to be an opt-in. Returns false if the policy is given only as a
     * link or as free text, because it could then be an opt-out.
     */
    private static boolean isOptIn(JsonNode consent) {
        JsonNode rule = consent.path("policyRule");
        if (rule.isMissingNode()) {
            return !consent.has("policy");
        }
        return rule.has("coding")
                ? isAbsentOrCoded(rule, ACT_CODE, Set.of("OPTIN"))
                : rule.path("text").asText().equals(EmergencyConsent.POLICY);
    }

    private static boolean isUnrestricted(JsonNode provision) {
        JsonNode period = provision.path("period");
        return provision.path("type").asText().equals("permit")
                && hasOnly(provision, PROVISION_ELEMENTS)
                && (period.isMissingNode() || hasOnly(period, PERIOD_ELEMENTS))
                && all(provision.path("purpose"), StandardConsentForm::isTreatment)
                && !(provision.has("securityLabel")
                        && provision.get("securityLabel").isEmpty())
                && all(
                        provision.path("securityLabel"),
                        label -> SecurityLabels.level(label).isPresent())
                && all(provision.path("actor"), StandardConsentForm::isRecipient);
    }

    private static boolean isTreatment(JsonNode purpose) {
        return isInSystem(purpose, HL7 + "v3-ActReason")
                && TREATMENT_PURPOSES.contains(purpose.path("code").asText());
    }

    /**
     * Returns whether a {@code Consent.provision.actor} is a recipient of the data. Countersign cannot enforce a
     * Consent that has another kind of actor, such as a custodian or an author, because such an actor limits the
     * Consent to part of the data.
     */
    static boolean isRecipient(JsonNode actor) {
        JsonNode reference = actor.path("reference");
        boolean namesMember = MemberReferenceResolver.isMemberSystem(
                reference.at("/identifier/system").asText());
        String type = FhirReference.of(reference.path("reference").asText())
                .type()
                .orElse(reference.path("type").asText("Organization"));
        return isAbsentOrCoded(actor.path("role"), HL7 + "v3-ParticipationType", RECIPIENT_ROLES)
                && (!namesMember || type.equals("Organization"));
    }

    private static boolean isAbsentOrCoded(JsonNode concept, String system, Set<String> accepted) {
        List<String> codes = codes(concept, system);
        return concept.isMissingNode() || (!codes.isEmpty() && accepted.containsAll(codes));
    }

    private static List<String> codes(JsonNode concept, String system) {
        return concept.path("coding")
                .valueStream()
                .filter(coding -> isInSystem(coding, system))
                .map(coding -> coding.path("code").asText())
                .toList();
    }

    private static boolean isInSystem(JsonNode coding, String system) {
        return coding.path("system").asText(system).equals(system);
    }

    private static boolean hasOnly(JsonNode object, Set<String> elements) {
        return object.isObject() && object.properties().stream().allMatch(field -> elements.contains(field.getKey()));
    }

    /**
     * Returns whether a repeating FHIR element is absent, or is an array whose items all satisfy the condition. Returns
     * false if the element is present but is not an array. Such invalid input can occur, because the REST API does not
     * validate FHIR.
     */
    private static boolean all(JsonNode list, Predicate<JsonNode> condition) {
        return list.isMissingNode() || (list.isArray() && list.valueStream().allMatch(condition));
    }
}
