package health.countersign.chart.reading;

import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * The name of a drug or an allergen, divided into the parts that can each name a substance. Unlike {@link
 * IngredientParser}, it keeps every word, so that a caller can tell whether it has understood the whole name.
 *
 * @param parts the parts outside of brackets
 * @param aliases the parts within each pair of brackets or parentheses, such as a brand or the generic name of one
 */
public record DrugName(List<Part> parts, List<List<Part>> aliases) {
    /** An addition such as "(with codeine)" is a part of the name, and not an alias. */
    private static final Pattern ALIAS = Pattern.compile("[\\[(](?!with |and |also |plus |\\+)([^\\[\\]()]*)[])]");
    /** RxNorm writes a comma within names such as "insulin, regular, human". */
    private static final Pattern SEPARATOR =
            Pattern.compile("[/+;&]|(?<!insulin),|\\b(?:and|with|also|plus|in|or|und|mit)\\b");

    private static final Pattern ABSENT_SUBSTANCE = Pattern.compile("\\b(\\p{L}{1,30}-free|non[- ]aspirin"
            + "|(sugar|preservative|albumin|dye|alcohol|latex|gluten|aspirin) free)\\b");
    private static final String STRENGTH_MARK = "§";
    private static final Pattern RATIO = Pattern.compile("§ ?/ ?(§|(mg|gm?|ml|l|h|dose)\\b)");
    private static final Pattern WORD = Pattern.compile("[\\p{L}\\d]+");

    /**
     * The text between two separators, such as "naloxone 0.5 mg sublingual film".
     *
     * @param words the words before the last strength
     * @param formWords the words after it, which usually describe the dose form
     */
    public record Part(List<String> words, List<String> formWords) {}

    /** Divides a name in lower case, such as "amoxicillin 875 mg / clavulanate 125 mg oral tablet [augmentin]". */
    public static DrugName parse(String name) {
        // A strength is matched with RxNorm's abbreviation "actuat".
        String present = ABSENT_SUBSTANCE.matcher(name).replaceAll(" ").replace("actuation", "actuat");
        String marked = RATIO.matcher(FactIdentity.STRENGTH.matcher(present).replaceAll(STRENGTH_MARK))
                .replaceAll(STRENGTH_MARK);
        return new DrugName(
                partsOf(ALIAS.matcher(marked).replaceAll(" ")),
                ALIAS.matcher(marked)
                        .results()
                        .map(alias -> partsOf(alias.group(1)))
                        .toList());
    }

    /** Returns the words for dose forms, routes, salts and instructions. */
    public static Set<String> qualifiers() {
        return IngredientParser.QUALIFIERS;
    }

    /** Returns the runs of letters and digits in a text. */
    public static List<String> wordsOf(String name) {
        return WORD.matcher(name).results().map(MatchResult::group).toList();
    }

    private static List<Part> partsOf(String name) {
        return SEPARATOR.splitAsStream(name).map(DrugName::partOf).toList();
    }

    private static Part partOf(String part) {
        int strength = Math.max(0, part.lastIndexOf(STRENGTH_MARK));
        List<String> leading = wordsOf(part.substring(0, strength));
        return leading.stream().anyMatch(word -> word.chars().allMatch(Character::isLetter))
                ? new Part(leading, wordsOf(part.substring(strength)))
                : new Part(wordsOf(part), List.of());
    }
}
