package health.countersign.fhir.search;

import java.text.Normalizer;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The syntax of search values: commas separate alternatives, and a backslash escapes the next character. */
public final class SearchValueSyntax {
    private static final Pattern LATER_WORD = Pattern.compile("[\\s\\p{Pd},]([^\\s\\p{Pd},])");

    /** Spaces, dashes, and the characters that people type as an apostrophe, including the okina. */
    private static final Pattern NAME_SEPARATOR = Pattern.compile("[\\s\\p{Pd}'`\\u2018\\u2019\\u02bb\\u02bc]");

    /** The number of searchable words in one string. Each word of a name needs an index key. */
    private static final int MAX_WORDS = 12;

    private SearchValueSyntax() {}

    /** Splits a value into its alternatives, which remain escaped. */
    public static List<String> alternatives(String text) {
        return split(text, ',');
    }

    static List<String> split(String text, char separator) {
        List<String> parts = new ArrayList<>();
        int begin = 0;
        for (int at = 0; at < text.length(); at++) {
            if (text.charAt(at) == '\\') {
                at++;
            } else if (text.charAt(at) == separator) {
                parts.add(text.substring(begin, at));
                begin = at + 1;
            }
        }
        parts.add(text.substring(begin));
        return parts;
    }

    /** Removes the escapes from a value. */
    public static String unescape(String escaped) {
        return escaped.indexOf('\\') < 0 ? escaped : escaped.replaceAll("\\\\(.)", "$1");
    }

    /**
     * Returns the endings of a folded string that start with its second, third or a later word. For "van der berg",
     * these are "der berg" and "berg". Spaces, dashes and commas separate words.
     */
    static Stream<String> fromLaterWords(String folded) {
        return LATER_WORD.matcher(folded).results().limit(MAX_WORDS - 1).map(word -> folded.substring(word.start(1)));
    }

    /** Removes spaces, dashes and apostrophes from a folded name: "de la cruz" becomes "delacruz". */
    static String join(String folded) {
        return NAME_SEPARATOR.matcher(folded).replaceAll("");
    }

    /** Returns whether a folded string is empty or ends with a space, a dash or an apostrophe. */
    static boolean endsWithSeparator(String folded) {
        return join(folded.substring(Math.max(0, folded.length() - 1))).isEmpty();
    }

    /** Normalizes case, accents and character width for comparison. */
    public static String fold(String text) {
        String plain = text;
        if (text.chars().anyMatch(letter -> letter > 127)) {
            plain = Normalizer.normalize(text, Normalizer.Form.NFKD).replaceAll("\\p{M}", "");
        }
        return plain.toLowerCase(Locale.ROOT);
    }
}
