package health.countersign.clinical.term;

import health.countersign.chart.reading.CodedTerm;
import health.countersign.fhir.search.SearchValueSyntax;
import health.countersign.platform.http.Problems;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A request for suggestions. It has no {@code toString}, and no message quotes its text, which can be patient data.
 */
final class TermQuery {
    private static final int MAX_CHARACTERS = 100;
    private static final Pattern WORD = Pattern.compile("[\\p{L}\\p{N}]+");

    private final TermKind kind;
    private final List<String> wordPrefixes;
    private final String codePrefix;

    TermQuery(TermKind kind, String text) {
        if (text.length() > MAX_CHARACTERS) {
            throw Problems.malformed("'text' must have at most %d characters.".formatted(MAX_CHARACTERS));
        }
        this.kind = kind;
        this.wordPrefixes = words(text).toList();
        this.codePrefix = plainCode(text.strip());
    }

    /** Returns the string in which {@link #matches} finds a term: its code, and then each word after a space. */
    static String searchKey(CodedTerm term) {
        return plainCode(term.code()) + words(term.display()).collect(Collectors.joining());
    }

    TermKind kind() {
        return kind;
    }

    /** Returns whether the text starts the term's code, or each word of the text starts a word of its display. */
    boolean matches(String searchKey) {
        return !wordPrefixes.isEmpty()
                && (searchKey.startsWith(codePrefix) || wordPrefixes.stream().allMatch(searchKey::contains));
    }

    private static Stream<String> words(String text) {
        return WORD.matcher(SearchValueSyntax.fold(text).replace("ß", "ss"))
                .results()
                .map(word -> " " + word.group());
    }

    /** ICD codes are written with and without their dot. */
    private static String plainCode(String code) {
        return code.toLowerCase(Locale.ROOT).replace(".", "");
    }
}
