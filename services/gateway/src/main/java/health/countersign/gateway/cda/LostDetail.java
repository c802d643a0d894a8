package health.countersign.gateway.cda;

import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Tells the unmapped elements that change a treatment, such as a dose, from those that do not, such as an id. */
final class LostDetail {
    private static final int REACTION = 9;
    private static final Set<String> DOSES = Set.of("doseQuantity", "maxDoseQuantity", "rateQuantity");
    private static final Set<String> BOOKKEEPING = Set.of("translation", "id", "author", "statusCode", "reference");

    private LostDetail() {}

    /** Returns the clinical detail that an unmapped element of an entry holds, or an empty string. */
    static String describe(ClinicalStatement statement, CdaElement unmapped) {
        List<CdaElement> path = Stream.concat(Stream.of(unmapped), unmapped.ancestors())
                .takeWhile(part -> !part.equals(statement.element()))
                .toList();
        if (path.isEmpty() || path.stream().anyMatch(part -> BOOKKEEPING.contains(part.name()) || part.isNegated())) {
            return "";
        }
        CdaElement reaction = unmapped.name().equals("value") ? unmapped.parent() : unmapped;
        if (isReaction(reaction) && hasValue(reaction.first("value")) && !statement.isNegated()) {
            return "a reaction";
        }
        CdaElement child = path.get(path.size() - 1);
        return switch (statement.kind()) {
            case MEDICATION -> isDosage(child, unmapped) ? "a part of the dosage" : "";
            case ALLERGY ->
                !statement.isNegated() && unmapped.equals(child) && child.name().equals("participant")
                        ? "an allergen"
                        : "";
            case RESULT, VITAL, DIRECTIVE -> child.name().equals("value") && unmapped.equals(child) ? "a value" : "";
            default -> "";
        };
    }

    /** Returns whether an element or one of its descendants has a code, a value or a text. */
    static boolean hasValue(CdaElement element) {
        return element.subtree()
                .filter(part -> !BOOKKEEPING.contains(part.name()))
                .anyMatch(part -> part.hasOwnText()
                        || !(part.attribute("code") + part.attribute("value") + part.attribute("displayName"))
                                .isEmpty());
    }

    private static boolean isReaction(CdaElement observation) {
        return observation.hasTemplate(REACTION)
                || observation.parent().attribute("typeCode").equals("MFST");
    }

    /** The steps of a taper are nested administrations. */
    private static boolean isDosage(CdaElement child, CdaElement unmapped) {
        return DOSES.contains(child.name())
                || (child.name().equals("effectiveTime")
                        && (hasValue(child.first("period")) || hasValue(child.first("event"))))
                || (unmapped.name().equals("substanceAdministration") && hasValue(unmapped.first("doseQuantity")));
    }
}
