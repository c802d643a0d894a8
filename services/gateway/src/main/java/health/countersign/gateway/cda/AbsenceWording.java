package health.countersign.gateway.cda;

import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Recognizes a text that states only that there is nothing to list, such as "No known allergies" or "Information not
 * available". It accepts a closed vocabulary, so a text that names any substance or diagnosis never matches.
 */
final class AbsenceWording {
    private static final Set<String> DENIALS = words("""
            no none not nil nothing na nka nkda nkma nkfa unknown unavailable denies denied excluded empty""");
    private static final Set<String> NEUTRAL = words("""
            a about active administered admission advance adverse alert alerts allergic allergies allergy an and any
            applicable are as assessed at available be been chronic condition conditions contain contains current
            currently data device devices diagnoses diagnosis diagnostic directive directives discharge display
            document documented does drug drugs during encounter entered entries environmental equipment exist exists
            file food for found from given has have history home hospital immunization immunizations implantable
            implanted implants in included indicated info information intolerance intolerances is known lab laboratory
            list listed medical medication medications meds noted obtained of on or past patient performed prescribed
            present problem problems procedure procedures provided reaction reactions record recorded records relevant
            reported reports result results section self sent show significant signs specified takes taking test tests
            the therapy there this time to treatment vaccines visit vital vitals was were""");
    private static final Set<String> COLUMN_NAMES = words("""
            agent allergen allergy antibiotic code comments criticality date description directions dose end flag
            frequency instructions loinc medication mic name onset problem range reaction reactions reference result
            route severity start status substance system test type value""");
    private static final int MIN_COLUMNS = 3;

    /** "Allergic to an unknown drug" states a fact, unlike "Allergies unknown". */
    private static final Pattern UNNAMED_FACT = Pattern.compile("\\b(to|takes|taking|on|an) unknown\\b");

    private static final Pattern SENTENCE_END = Pattern.compile("[.;\\n\\t]");
    private static final Pattern WORD_END = Pattern.compile("[^\\p{L}\\p{N}]+");

    private AbsenceWording() {}

    /** Returns whether a text is not blank, and each of its sentences begins with a clause that denies something. */
    static boolean matches(String text) {
        List<String> sentences = text.toLowerCase(Locale.ROOT)
                .replace("n/a", "na")
                .lines()
                .filter(line -> !isTableHeader(line))
                .flatMap(SENTENCE_END::splitAsStream)
                .filter(sentence -> !isAccessory(sentence))
                .toList();
        return !sentences.isEmpty() && sentences.stream().allMatch(AbsenceWording::isDenial);
    }

    /** Some systems write the names of columns as ordinary cells. */
    private static boolean isTableHeader(String line) {
        return line.split("\t", -1).length > MIN_COLUMNS && split(line).allMatch(COLUMN_NAMES::contains);
    }

    /** Returns whether a cell adds only a code, a date or a status to the other cells of its row. */
    private static boolean isAccessory(String cell) {
        return split(cell).allMatch(word -> word.matches("\\d+|active|completed"));
    }

    private static boolean isDenial(String sentence) {
        return split(sentence.split(",", 2)[0]).anyMatch(DENIALS::contains)
                && !UNNAMED_FACT.matcher(sentence).find()
                && split(sentence).allMatch(word -> DENIALS.contains(word) || NEUTRAL.contains(word));
    }

    private static Stream<String> split(String text) {
        return WORD_END.splitAsStream(text).filter(word -> !word.isEmpty());
    }

    private static Set<String> words(String text) {
        return Set.of(text.split("\\s+", -1));
    }
}
