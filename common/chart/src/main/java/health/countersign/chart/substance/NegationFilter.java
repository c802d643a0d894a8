package health.countersign.chart.substance;

import static health.countersign.chart.reading.Texts.texts;

import health.countersign.chart.reading.CodedName;
import health.countersign.chart.reading.StatedSubstances;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Removes the few phrases that name a substance only to exclude it, such as "instead of amoxicillin". A phrase applies
 * only at the end of a name, and only to one known substance. Every other text stays whole, and so causes a warning.
 */
public final class NegationFilter {
    private static final String SUBSTANCE = "(\\p{L}[\\p{L} ]{1,40})";
    private static final String END = "\\)?\\.?$";
    private static final String REMARK = "(?:[(,;]| -) ?(?:(?:pt|pat|patient|patientin)\\.? )?";

    private static final Pattern DENIAL =
            Pattern.compile("(?:no (?:known )?allerg(?:y|ies) to|not allergic to|keine (?:bekannte )?allergie gegen) "
                    + SUBSTANCE + "\\.?");
    private static final List<Pattern> ALLERGEN_REMARKS = compile(
            REMARK + "(?:tolerates|tolerated|verträgt) " + SUBSTANCE, REMARK + SUBSTANCE + " (?:tolerated|vertragen)");
    private static final List<Pattern> MEDICATION_REMARKS = compile(
            REMARK + "(?:(?:is )?allergic to|allergy to|allergie gegen|allergisch gegen) " + SUBSTANCE,
            "[ (](?:instead of|in place of|statt|anstatt|anstelle von) " + SUBSTANCE);

    /** These words can reverse a phrase that follows, as in "with, not instead of". */
    private static final Pattern REVERSAL = Pattern.compile("\\b(no|not|never|nicht|nie|kein\\p{L}{0,2})\\b");

    private final NameResolver resolver;

    NegationFilter(NameResolver resolver) {
        this.resolver = resolver;
    }

    /** Returns whether an entry has no code, and only texts such as "No known allergy to penicillin". */
    public boolean deniesAllergy(StatedSubstances stated) {
        return !stated.products().isEmpty()
                && stated.products().stream()
                        .allMatch(concept -> concept.codes().isEmpty()
                                && concept.names().stream().allMatch(this::isDenial));
    }

    /** Removes a tolerated substance from the names of an allergen. */
    public StatedSubstances filterAllergen(StatedSubstances stated) {
        return filter(stated, ALLERGEN_REMARKS);
    }

    /** Removes an allergen or a replaced drug from the names of a medication. */
    public StatedSubstances filterMedication(StatedSubstances stated) {
        return filter(stated, MEDICATION_REMARKS);
    }

    private StatedSubstances filter(StatedSubstances stated, List<Pattern> remarks) {
        List<CodedName> products = stated.products().stream()
                .map(concept ->
                        new CodedName(concept.codes(), texts(concept.names(), name -> withoutRemark(name, remarks))))
                .toList();
        return new StatedSubstances(products, stated.ingredients(), stated.excipients(), stated.form());
    }

    private String withoutRemark(String name, List<Pattern> remarks) {
        for (Pattern remark : remarks) {
            Matcher matcher = remark.matcher(name);
            if (matcher.find() && isOneSubstance(matcher.group(1))) {
                String rest = name.substring(0, matcher.start()).strip();
                if (namesDrug(rest) && !REVERSAL.matcher(rest).find()) {
                    return rest;
                }
            }
        }
        return name;
    }

    private boolean isDenial(String name) {
        Matcher matcher = DENIAL.matcher(name);
        return matcher.matches() && isOneSubstance(matcher.group(1));
    }

    /** Several words must be one listed name, because "penicillin but rash" is also recognized. */
    private boolean isOneSubstance(String text) {
        return text.strip().contains(" ")
                ? !resolver.table().find(Spelling.keyOf(text)).isEmpty()
                : namesDrug(text);
    }

    private boolean namesDrug(String text) {
        Substance substance = resolver.resolve(text).substance();
        return substance.isRecognized() && !substance.ingredients().isEmpty() && !substance.isOnlyFluid();
    }

    private static List<Pattern> compile(String... phrases) {
        return Stream.of(phrases).map(phrase -> Pattern.compile(phrase + END)).toList();
    }
}
