package health.countersign.gateway.write;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Recognizes the statements that senders put in place of an allergy if they have no information, such as "Unable to
 * assess". Such a statement is neither an allergy nor a denial of allergies. A text with any other word, such as
 * "Unknown antibiotic", is not such a statement.
 */
public final class MissingAllergyInformation {
    /** The phrases, null flavors and SNOMED CT codes that say that information is missing. */
    private static final Pattern MARKER = Pattern.compile("\\b(?:no allergies (?:on file|recorded|documented|entered)"
            + "|no (?:allergy )?(?:information|info|data)|not (?:yet )?(?:able|asked|assessed|assessable|available"
            + "|collected|documented|entered|evaluated|known|obtainable|obtained|on file|recorded|reviewed|specified"
            + "|stated|verified)|(?:does not|doesn t) know|unable|cannot|could not|unknown|unsure|unspecified"
            + "|unobtainable|unavailable|unassessed|undetermined|unconscious|unresponsive|comatose|intubated|sedated"
            + "|non ?verbal|pending|declined|refused|unbekannt|nicht (?:erhoben|beurteilbar)"
            + "|unk|unkn|uta|uto|asku|nask|nav|navu|n a|261665006|1631000175102)\\b");

    /** The words that may accompany a marker. In the singular, "drug allergy" may mean an unidentified drug. */
    private static final Pattern FILLER = Pattern.compile("\\b(?:(?:drug |medication |food )?(?:allergies"
            + "|allergy (?:status|history|information|info))|patient|pt|status|history|information|condition|reaction"
            + "|the|is|are|was|be|to|due|at|this|time|and|but|for|about|on|currently|temporarily|temp|available|asked"
            + "|ask|assess|assessed|assessment|obtain|obtained|determine|determined|verify|verified|confirm|evaluate"
            + "|answer|respond|provide|communicate|recall|review|qualifier value|finding|situation)\\b");

    private static final Pattern SEPARATORS = Pattern.compile("[^\\p{L}\\p{N}]+");

    private MissingAllergyInformation() {}

    /** Returns whether an AllergyIntolerance names no allergen, no reaction and no high risk. */
    public static boolean isOnlyContent(JsonNode allergy) {
        return lacksAllergen(allergy)
                && lacksReaction(allergy)
                && !allergy.path("criticality").asText().equals("high");
    }

    /** Returns whether the code is absent or says that information is missing. Its wording prevails over its codes. */
    public static boolean lacksAllergen(JsonNode allergy) {
        JsonNode concept = allergy.path("code");
        List<String> wording = Stream.of("display", "text")
                .flatMap(name -> concept.findValuesAsText(name).stream())
                .toList();
        if (!wording.isEmpty()) {
            return wording.stream().allMatch(MissingAllergyInformation::matches)
                    && concept.findValuesAsText("system").stream()
                            .noneMatch(system -> system.matches(".*/(rxnorm|ndc|atc)"));
        }
        return concept.path("coding")
                .valueStream()
                .allMatch(coding -> matches(coding.path("code").asText())
                        || coding.path("system").asText().endsWith("NullFlavor"));
    }

    /** Returns whether the reactions are absent or say that information is missing. */
    public static boolean lacksReaction(JsonNode allergy) {
        return allergy.path("reaction").findValuesAsText("text").stream().allMatch(MissingAllergyInformation::matches);
    }

    private static boolean matches(String text) {
        String words = SEPARATORS.matcher(text.toLowerCase(Locale.ROOT)).replaceAll(" ");
        String rest = MARKER.matcher(words).replaceAll("");
        return !rest.equals(words) && FILLER.matcher(rest).replaceAll("").isBlank();
    }
}
