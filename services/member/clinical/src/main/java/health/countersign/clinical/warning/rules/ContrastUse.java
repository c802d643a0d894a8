package health.countersign.clinical.warning.rules;

import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The contrast medium of an imaging order, as its names state it.
 *
 * @param medium the name of the medium's class in the substance catalog
 * @param isStated false for a CT, an MRI or an echocardiogram that says nothing about contrast
 */
record ContrastUse(String medium, boolean isStated) {
    private static final Pattern MRI = words("mri?|mr[avte]|mrcp|magnetic resonance|gadolinium|gad");
    private static final Pattern ULTRASOUND = words("us|ceus|ultraso\\w+|sonogra\\w+|echo\\w*|tte|tee");
    private static final Pattern ECHO = words("echo|echocardiogra\\w+|tte|tee");
    private static final Pattern CT = words("ct|cat scan|computed tomogra\\w+");

    /** "With and without contrast" uses contrast, and so does "with IV contrast, without oral contrast". */
    private static final Pattern WITH_CONTRAST = words("(with|w|mit)( (and|or))?( (without|wo|w o))?"
            + "( (iv|intravenous|oral|po|rectal|iodinated|and))* (contrast|contr?|dye|gadolinium|gad|kontrastmittel|km)"
            + "|w (and )?(wo|w o)|wwo|(?<!non )contrast enhanced");

    private static final Pattern WITHOUT_CONTRAST =
            words("(without|wo|w o|no|non|ohne) ?(iv |intravenous )?(contrast|contr?|kontrastmittel|km)|unenhanced|wo");
    /** Procedures that use contrast unless they state otherwise. */
    private static final Pattern IMPLIES_CONTRAST = words("contrast|cta|ccta|ctpa|ctv|mra|ceus|ercp|ivp|pci|angio"
            + "|(angio|arterio|aorto|veno|myelo|arthro|uro|pyelo|cysto|cholangio|fistulo|entero|\\w*salpingo)gra\\w+"
            + "|angioplasty|embolization|(cardiac|heart|coronary) cath\\w*|percutaneous coronary|pe protocol");
    /** These name contrast or an angiography, but use none of the three media. */
    private static final Pattern OTHER_MEDIUM = words("fluorescein|indocyanine|barium|contrast (sensitivity|bath)");

    /** Returns the medium that an order uses or may use, from its names in lower case and without punctuation. */
    static Optional<ContrastUse> of(String names) {
        boolean isWith = has(WITH_CONTRAST, names);
        if (!isWith && (has(WITHOUT_CONTRAST, names) || has(OTHER_MEDIUM, names))) {
            return Optional.empty();
        }
        boolean isStated = isWith || has(IMPLIES_CONTRAST, names);
        return isStated || has(CT, names) || has(MRI, names) || has(ECHO, names)
                ? Optional.of(new ContrastUse(mediumOf(names), isStated))
                : Optional.empty();
    }

    private static String mediumOf(String names) {
        if (has(MRI, names)) {
            return "gadolinium contrast";
        }
        return has(ULTRASOUND, names) && !has(CT, names) ? "ultrasound contrast" : "iodinated contrast";
    }

    private static boolean has(Pattern words, String names) {
        return words.matcher(names).find();
    }

    private static Pattern words(String alternatives) {
        return Pattern.compile("\\b(" + alternatives + ")\\b");
    }
}
