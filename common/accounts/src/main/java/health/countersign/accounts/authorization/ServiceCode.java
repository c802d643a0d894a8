package health.countersign.accounts.authorization;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * A code, or an inclusive range of codes, in a form that does not depend on how a sender names the code system.
 *
 * @param system {@code hcpcs} (which includes CPT), {@code ndc}, {@code revenue}, another system's URL, or empty
 * @param last the end of the range; equal to {@code first} for a single code
 */
public record ServiceCode(String system, String first, String last) {
    private static final Map<String, Pattern> BILLING_SYSTEMS = Map.of(
            "hcpcs", Pattern.compile("(?i)\\bcpt|hcpcs|\\.113883\\.6\\.(12|14|285)$"),
            "ndc", Pattern.compile("(?i)/ndc$|\\.113883\\.6\\.69$"),
            "revenue", Pattern.compile("(?i)revenue|\\.113883\\.6\\.301\\.3$"));

    /** Returns the code, or a range such as 72141-72158. */
    public String text() {
        return first.equals(last) ? first : first + "-" + last;
    }

    /** Reads the codings of a CodeableConcept. The end of the range can be a missing node. */
    static List<ServiceCode> of(JsonNode concept, JsonNode rangeEnd) {
        Map<String, String> ends = new HashMap<>();
        rangeEnd.path("coding").forEach(end -> ends.put(systemOf(end), codeOf(end)));
        return concept.path("coding")
                .valueStream()
                .filter(coding -> !codeOf(coding).isEmpty() && !systemOf(coding).endsWith("/data-absent-reason"))
                .map(coding -> new ServiceCode(
                        systemOf(coding), codeOf(coding), ends.getOrDefault(systemOf(coding), codeOf(coding))))
                .toList();
    }

    static List<ServiceCode> of(JsonNode concept) {
        return of(concept, MissingNode.getInstance());
    }

    private static String systemOf(JsonNode coding) {
        String system = coding.path("system").asText();
        return BILLING_SYSTEMS.entrySet().stream()
                .filter(known -> known.getValue().matcher(system).find())
                .map(Map.Entry::getKey)
                .min(Comparator.naturalOrder())
                .orElse(system);
    }

    private static String codeOf(JsonNode coding) {
        return coding.path("code").asText().strip().replace("-", "").toUpperCase(Locale.ROOT);
    }

    boolean isBillingCode() {
        return BILLING_SYSTEMS.containsKey(system);
    }

    boolean isComparableTo(ServiceCode other) {
        return system.equals(other.system) || system.isEmpty() || other.system.isEmpty();
    }

    boolean includes(ServiceCode other) {
        return isComparableTo(other) && includesCode(other.first) && includesCode(other.last);
    }

    /** A range has only codes of its own layout. For example, 0071T is not between 00100 and 01999. */
    private boolean includesCode(String code) {
        return code.equals(first)
                || (code.compareTo(first) > 0
                        && code.compareTo(last) <= 0
                        && layout(code).equals(layout(last)));
    }

    private static String layout(String code) {
        return code.replaceAll("[0-9]", "0").replaceAll("[A-Z]", "A");
    }
}
