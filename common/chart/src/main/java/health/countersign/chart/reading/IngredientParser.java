package health.countersign.chart.reading;

import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the ingredients and the brand in the name of a drug, whatever its strength and dose form. */
final class IngredientParser {
    private static final Pattern BRAND = Pattern.compile("\\[([^\\[\\]]*)]");
    private static final Pattern SEPARATOR = Pattern.compile("[/+,;()]|\\b(?:and|with)\\b|-");
    private static final Pattern WORD = Pattern.compile("(?<![\\p{L}\\d])\\p{L}{3,}(?![\\p{L}\\d])");
    /** Properties of a product, such as "sugar-free". */
    private static final Pattern PROPERTY = Pattern.compile("\\p{L}{1,30}[- ](?:free|deterrent|coated|flavou?red)\\b");

    private static final int MIN_LENGTH = 5;

    /** Dose forms, routes, salts and words of instructions. */
    static final Set<String> QUALIFIERS = words("""
            oral sublingual buccal topical nasal rectal vaginal ophthalmic otic transdermal intramuscular intravenous
            subcutaneous inhalation tab tabs tablet tablets cap caps capsule capsules film patch system injection
            injectable injector auto pen prefilled syringe vial kit solution suspension concentrate liquid syrup powder
            spray inhaler cream gel ointment drops implant depot extended delayed immediate release chewable
            disintegrating long acting dose daily hour day hydrochloride hcl sodium potassium calcium sulfate acetate
            citrate maleate tartrate bitartrate succinate fumarate phosphate mesylate besylate carbonate chloride
            decanoate palmitate lactate generic brand needed twice morning evening night bedtime weekly monthly""");

    /** Ingredients of so many combinations that they say nothing about the drug with which they are combined. */
    private static final Set<String> COMMON_ADDITIONS = words("""
            acetaminophen paracetamol aspirin ibuprofen caffeine lidocaine epinephrine guaifenesin pseudoephedrine
            hydrochlorothiazide dextrose glucose water""");

    private IngredientParser() {}

    /**
     * Returns the ingredients and the brand.
     *
     * @param name a name in lower case, such as "buprenorphine 2 mg / naloxone 0.5 mg sublingual film [suboxone]"
     */
    static List<String> parse(String name) {
        List<String> segments =
                List.of(FactIdentity.STRENGTH.split(BRAND.matcher(name).replaceAll(""), -1));
        // The text after the last strength is the dose form, unless the name starts with its strength.
        List<String> leading = ingredients(segments.subList(0, segments.size() - 1).stream());
        List<String> all = leading.isEmpty() ? ingredients(segments.stream()) : leading;
        Stream<String> brands =
                segments.size() > 1 ? BRAND.matcher(name).results().map(brand -> brand.group(1)) : Stream.empty();
        return Stream.concat(
                        all.stream().filter(each -> all.size() == 1 || !COMMON_ADDITIONS.contains(each)),
                        ingredients(brands).stream())
                .toList();
    }

    private static List<String> ingredients(Stream<String> segments) {
        return segments.map(segment -> PROPERTY.matcher(segment).replaceAll(""))
                .flatMap(SEPARATOR::splitAsStream)
                .map(part -> WORD.matcher(part)
                        .results()
                        .map(MatchResult::group)
                        .filter(word -> !QUALIFIERS.contains(word))
                        .collect(Collectors.joining(" ")))
                .filter(ingredient -> ingredient.length() >= MIN_LENGTH && !ingredient.equals("vitamin"))
                .distinct()
                .toList();
    }

    private static Set<String> words(String text) {
        return Set.of(text.split("\\s+", -1));
    }
}
