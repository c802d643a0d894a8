package health.countersign.rules.resource;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.chart.reading.Alerts;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Reads the codes that tell whether a Consent refuses sharing. It ignores code systems and accepts a single value in
 * place of a list, so that a refusal is also recognized in a Consent that is not valid FHIR.
 */
final class ConsentVocabulary {
    static final Set<String> SHARING_ACTIONS = Set.of("access", "disclose");
    static final Set<String> SHARING_PURPOSES = Set.of("TREAT", "HPAYMT", "HOPERAT");

    /** The purposes of use (v3-ActReason) for which Countersign never shares a record. */
    private static final Set<String> UNUSED_PURPOSES = Set.of(
            "HRESCH",
            "BIORCH",
            "CLINTRCH",
            "CLINTRCHNPC",
            "CLINTRCHPC",
            "PRECLINTRCH",
            "DSRCH",
            "POARCH",
            "TRANSRCH",
            "RESEARCH",
            "HMARKT",
            "HDIRECT",
            "DONAT",
            "PUBHLTH");

    private static final Set<String> SHARING_CATEGORIES = Set.of("IDSCL", "INFA", "INFAO", "INFASO", "IRDSCL");

    /** Categories and policy rules. 77602-1 is LOINC's code for a research consent. */
    private static final Set<String> RESEARCH_CODES =
            Set.of("RESEARCH", "RSDID", "RSREID", "research", "rsdid", "rsreid", "77602-1", "hipaa-research");

    /** The policies and categories that announce a restriction, but do not say which. */
    private static final Set<String> RESTRICTING_CODES =
            Set.of("OPTINR", "EMRGONLY", "emrgonly", "hipaa-restrictions", "hipaa-self-pay");

    private static final Pattern OPT_OUT = Pattern.compile("(?i)(.*[/#:])?opt(ed)?[-_ ]?out(e|-some)?");
    private static final Pattern OPT_IN = Pattern.compile("(?i)(.*[/#:])?opt(ed)?[-_ ]?in(r|-some)?");
    private static final Set<String> DENYING_IHE_POLICIES = Set.of(
            "https://profiles.ihe.net/ITI/PCF/Policy-deny", "https://profiles.ihe.net/ITI/PCF/Policy-break-glass-only");

    /** The subject on which a Consent decides. */
    enum Topic {
        SHARING,
        RESEARCH,
        TREATMENT,
        ADVANCE_DIRECTIVE
    }

    private ConsentVocabulary() {}

    /** Returns the topic of a Consent, which is sharing unless the Consent is known to be about something else. */
    static Topic topic(JsonNode consent) {
        List<String> scopes = codes(consent.path("scope"));
        if (scopes.contains("research") && !scopes.contains("patient-privacy")) {
            return Topic.RESEARCH;
        }
        if (hasAny(consent.path("category"), SHARING_CATEGORIES)) {
            return Topic.SHARING;
        }
        if (Alerts.isAdvanceDirective(consent)) {
            return Topic.ADVANCE_DIRECTIVE;
        }
        if (policyAndCategories(consent).anyMatch(RESEARCH_CODES::contains)) {
            return Topic.RESEARCH;
        }
        return scopes.contains("treatment") && !scopes.contains("patient-privacy") ? Topic.TREATMENT : Topic.SHARING;
    }

    static boolean optsOut(JsonNode consent) {
        return policyAndCategories(consent).anyMatch(OPT_OUT.asMatchPredicate());
    }

    static boolean optsOutWithExceptions(JsonNode consent) {
        return policyAndCategories(consent).anyMatch("OPTOUTE"::equals);
    }

    static boolean optsIn(JsonNode consent) {
        return Stream.concat(policyAndCategories(consent), policyUris(consent)).anyMatch(OPT_IN.asMatchPredicate());
    }

    /** Returns whether a Consent refers to a policy under which nothing is shared by default. */
    static boolean citesDenyingPolicy(JsonNode consent) {
        return !optsIn(consent)
                && policyUris(consent).anyMatch(OPT_OUT.asMatchPredicate().or(DENYING_IHE_POLICIES::contains));
    }

    static boolean announcesRestriction(JsonNode consent) {
        return policyAndCategories(consent).anyMatch(RESTRICTING_CODES::contains);
    }

    /** Returns whether a list of purposes has any for which Countersign may share a record. An empty list means all. */
    static boolean includesUsedPurpose(JsonNode purposes) {
        return items(purposes).isEmpty() || !items(purposes).stream().allMatch(each -> hasAny(each, UNUSED_PURPOSES));
    }

    static boolean hasAny(JsonNode element, Set<String> wanted) {
        return !Collections.disjoint(codes(element), wanted);
    }

    /** Returns the codes of a Coding, a CodeableConcept, a plain string, or a list of these. */
    static List<String> codes(JsonNode element) {
        return items(element).stream()
                .flatMap(item -> item.isTextual() ? Stream.of(item.asText()) : item.findValuesAsText("code").stream())
                .toList();
    }

    static List<JsonNode> items(JsonNode element) {
        if (element.isMissingNode() || element.isNull()) {
            return List.of();
        }
        return element.isArray() ? element.valueStream().toList() : List.of(element);
    }

    private static Stream<String> policyAndCategories(JsonNode consent) {
        return Stream.of("policyRule", "category")
                .flatMap(name -> items(consent.path(name)).stream())
                .flatMap(concept -> codes(concept).isEmpty()
                        ? Stream.of(concept.path("text").asText())
                        : codes(concept).stream());
    }

    private static Stream<String> policyUris(JsonNode consent) {
        return consent.path("policy").findValuesAsText("uri").stream();
    }
}
