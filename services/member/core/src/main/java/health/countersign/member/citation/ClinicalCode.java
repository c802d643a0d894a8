package health.countersign.member.citation;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A code of a diagnosis, a service or a drug, in a form that does not depend on how a sender spells it. */
record ClinicalCode(String system, String code) {
    private static final String ICD_10 = "icd-10";
    private static final String CPT = "cpt";
    private static final String NDC = "ndc";

    /** The parts of URLs and the OIDs by which senders name a code system. */
    private static final Map<String, Pattern> SYSTEMS = Map.of(
            ICD_10, Pattern.compile("icd-?10(?!.*pcs)(?<!coding/icd10)|\\.113883\\.6\\.(3|90)$"),
            CPT, Pattern.compile("cpt|hcpcs|\\.113883\\.6\\.(12|14|285)$"),
            NDC, Pattern.compile("/ndc$|\\.113883\\.6\\.69$"));

    private static final int CATEGORY_LENGTH = 3;

    /** Parses {@code system|code}. */
    static ClinicalCode of(String token) {
        int bar = token.indexOf('|');
        String system = token.substring(0, Math.max(0, bar)).toLowerCase(Locale.ROOT);
        return new ClinicalCode(
                SYSTEMS.entrySet().stream()
                        .filter(known -> known.getValue().matcher(system).find())
                        .map(Map.Entry::getKey)
                        .sorted()
                        .findFirst()
                        .orElse(system),
                token.substring(bar + 1).replaceAll("[.\\s-]", "").toUpperCase(Locale.ROOT));
    }

    /** Returns the codings of a CodeableConcept as {@code system|code}. */
    static List<String> tokens(JsonNode concept) {
        return concept.path("coding")
                .valueStream()
                .filter(coding -> !coding.path("code").asText().isBlank())
                .map(coding -> coding.path("system").asText() + "|"
                        + coding.path("code").asText())
                .toList();
    }

    boolean isIcd10() {
        return system.equals(ICD_10);
    }

    /** Returns whether another code of this system means another fact. One drug has many NDCs. */
    boolean isComparable() {
        return !system.isEmpty() && !system.equals(NDC);
    }

    /** Returns a key that is equal for codes that state the same fact, such as F11.20 and F11.21. */
    String fact() {
        return system + "|" + (isIcd10() ? prefix(CATEGORY_LENGTH) : code);
    }

    /** Returns keys that codes share if they may state related facts: an ICD-10 letter, or the bare code. */
    Stream<String> neighborhoods() {
        return isIcd10() ? Stream.of(system + "|" + prefix(1), code) : Stream.of(code);
    }

    private String prefix(int length) {
        return code.substring(0, Math.min(length, code.length()));
    }
}
