package health.countersign.gateway.cda;

import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The table row, list item or line of a section's narrative that describes one entry.
 *
 * @param text the text, with a tab after each cell
 * @param heading the status that the preceding heading, such as "Active problems", gives to its rows
 */
record NarrativeRow(String text, Wording heading) {
    static final NarrativeRow NONE = new NarrativeRow("", Wording.SILENT);

    private static final Pattern WHITESPACE = Pattern.compile("[\\s\\h]+");
    private static final Pattern PHRASE_END = Pattern.compile("[\\t\\n,;:()\\[\\]|]|\\s[-–—]+\\s|\\.(?=\\s|$)");
    private static final Pattern CURRENT = Pattern.compile("(status |currently |still )?"
            + "(active|current|ongoing|continued?|continuing|taking)( (since|as of) .*)?"
            + "|.*(?<!not|longer|ly) active");

    /** "Completed" is missing on purpose. Systems print it for any entry whose status code is {@code completed}. */
    private static final Pattern ENDED = Pattern.compile("(status:? )?"
            + "(resolved|inactive|no longer active|not active|discontinued|stopped|ended)(( on)? \\d.*)?");

    private static final Pattern DENIAL = Pattern.compile(
            "(?i)\\b(no|not|none|nk[dmf]?a|denie[sd]|ruled out|refuted|negative|absent|tolerate[sd])\\b");

    /** The status that a narrative gives to an entry. */
    enum Wording {
        CURRENT,
        ENDED,
        SILENT
    }

    /** Returns the status in the row, or else in its heading. A row that has both kinds of status counts as current. */
    Wording wording() {
        if (phrases().anyMatch(CURRENT.asMatchPredicate())) {
            return Wording.CURRENT;
        }
        return isCalledEnded() ? Wording.ENDED : heading;
    }

    /**
     * Only a whole cell, a labeled status or the one remark after a name ends an entry. In "Latex: rash, resolved" and
     * "Takes apixaban. Warfarin: stopped", the word is about something else.
     */
    private boolean isCalledEnded() {
        if (text.contains("\t")) {
            return Stream.of(text.split("\t", -1)).map(NarrativeRow::normalize).anyMatch(ENDED.asMatchPredicate());
        }
        List<String> phrases = phrases().filter(phrase -> !phrase.isEmpty()).toList();
        boolean hasOneRemark = phrases.size() == 2 && !text.contains(",");
        return IntStream.range(1, phrases.size())
                .filter(i -> hasOneRemark
                        || phrases.get(i).startsWith("status")
                        || phrases.get(i - 1).equals("status"))
                .anyMatch(i -> ENDED.matcher(phrases.get(i)).matches());
    }

    /** Returns whether the row itself calls a fact current and has no denial, so that it contradicts a negation. */
    boolean affirms() {
        return phrases().anyMatch(CURRENT.asMatchPredicate())
                && !DENIAL.matcher(text).find();
    }

    /** Returns the cells and the parts between punctuation marks, in lower case. */
    Stream<String> phrases() {
        return PHRASE_END.splitAsStream(text).map(NarrativeRow::normalize);
    }

    static String normalize(String text) {
        return WHITESPACE.matcher(text).replaceAll(" ").strip().toLowerCase(Locale.ROOT);
    }
}
