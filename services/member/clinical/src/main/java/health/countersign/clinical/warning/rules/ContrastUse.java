package health.countersign.clinical.warning.rules;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A contrast medium of an imaging order, as its names state it.
 *
 * @param medium the name of the medium's class in the substance catalog
 * @param isStated false if the order leaves open whether it uses the medium, as "CT head" does
 */
record ContrastUse(String medium, boolean isStated) {
    private static final String IODINATED = "iodinated contrast";
    private static final Pattern MRI = words("mri?|mr[avte]|mrcp|magnetic resonance|gadolinium|gad");
    private static final Pattern ULTRASOUND = words("us|ceus|ultraso\\w+|sonogra\\w+|echo\\w*|tte|tee");
    private static final Pattern ECHO = words("echo|echocardiogra\\w+|tte|tee|ceus");
    private static final Pattern CT = words("ct|cta|ccta|ctpa|ctv|cat scan|computed tomogra\\w+");
    private static final Pattern X_RAY = words("xr|x ray|fluoro\\w*|guided|guidance");

    /** "With and without contrast" uses contrast, and so does "with IV contrast, without oral contrast". */
    private static final Pattern WITH_CONTRAST = words("(with|w|mit)( (and|or))?( (without|wo|w o))?"
            + "( (iv|intravenous|oral|po|rectal|iodinated|and))* (contrast|contr?|dye|gadolinium|gad|kontrastmittel|km)"
            + "|(w|with) (and )?(wo|w o|without)|(wo|w o|without) (and )?(w(?! o\\b)|with)|wwo"
            + "|(?<!non )contrast enhanced");

    private static final Pattern WITHOUT_CONTRAST =
            words("(without|wo|w o|no|non|ohne) ?(iv |intravenous )?(contrast|contr?|kontrastmittel|km)|unenhanced|wo");
    private static final Pattern CONTRAST = words("contrast|ceus");
    /** Procedures that use iodinated contrast unless they state otherwise. */
    private static final Pattern ANGIOGRAPHY = words("cta|ccta|ctpa|ctv|ercp|ivp|pci|angio"
            + "|(angio|arterio|aorto|veno|myelo|arthro|uro|pyelo|cysto|cholangio|fistulo|entero|\\w*salpingo)gra\\w+"
            + "|angioplasty|embolization|(cardiac|heart|coronary) cath\\w*|percutaneous coronary|pe protocol");

    private static final Pattern MR_ANGIOGRAPHY =
            words("mra( angio\\w*)?|(mri?|magnetic resonance) (angio|\\w+gra(m|phy))");
    /** These name contrast or an angiography, but use none of the three media. */
    private static final Pattern OTHER_MEDIUM =
            words("(fluorescein|indocyanine( green)?)( angio\\w*)?|barium|contrast (sensitivity|bath)");

    /**
     * Returns the media that an order uses or may use, from its names in lower case and without punctuation. An order
     * can name several studies.
     */
    static List<ContrastUse> of(String names) {
        boolean isWith = has(WITH_CONTRAST, names);
        boolean hasAngiography = has(ANGIOGRAPHY, remove(OTHER_MEDIUM, remove(MR_ANGIOGRAPHY, names)));
        if (!isWith && (has(WITHOUT_CONTRAST, names) || has(OTHER_MEDIUM, names))) {
            // The denial may apply to another study, as in "CT head without contrast and CTA neck".
            return use(IODINATED, hasAngiography, false).stream().toList();
        }
        boolean namesContrast = isWith || has(CONTRAST, names);
        boolean isCt = has(CT, names);
        boolean isMri = has(MRI, names);
        boolean isUltrasound = has(ULTRASOUND, names);
        boolean mayBeIodinated = isCt || hasAngiography || (namesContrast && has(X_RAY, names));
        boolean isIodinated =
                (hasAngiography || namesContrast) && (isCt || (!isMri && (hasAngiography || !isUltrasound)));
        boolean isGadolinium = isMri && (namesContrast || has(MR_ANGIOGRAPHY, names) || (hasAngiography && !isCt));
        boolean isMicrospheres = isUltrasound && namesContrast && !isMri && !isIodinated;
        return Stream.of(
                        use(IODINATED, mayBeIodinated, isIodinated),
                        use("gadolinium contrast", isMri, isGadolinium),
                        use("ultrasound contrast", has(ECHO, names) || (isUltrasound && namesContrast), isMicrospheres))
                .flatMap(Optional::stream)
                .toList();
    }

    private static Optional<ContrastUse> use(String medium, boolean isPossible, boolean isStated) {
        return isPossible || isStated ? Optional.of(new ContrastUse(medium, isStated)) : Optional.empty();
    }

    private static String remove(Pattern words, String names) {
        return words.matcher(names).replaceAll(" ");
    }

    private static boolean has(Pattern words, String names) {
        return words.matcher(names).find();
    }

    private static Pattern words(String alternatives) {
        return Pattern.compile("\\b(" + alternatives + ")\\b");
    }
}
