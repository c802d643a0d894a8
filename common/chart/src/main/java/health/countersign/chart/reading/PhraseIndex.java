package health.countersign.chart.reading;

import java.text.Normalizer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds phrases in a text as whole words, whatever their case, accents and punctuation. Time grows linearly. */
final class PhraseIndex {
    /** A longer phrase is recognized by its beginning. */
    private static final int MAX_WORDS = 12;

    private static final Pattern WORD = Pattern.compile("[\\p{IsHan}\\p{IsHiragana}\\p{IsKatakana}]|"
            + "[\\p{L}\\p{N}&&[^\\p{IsHan}\\p{IsHiragana}\\p{IsKatakana}]]++");

    /** Accents, invisible characters, and the dot in a code such as F32.9. */
    private static final Pattern IGNORED = Pattern.compile("[\\p{Mn}\\p{Cf}]|(?<=\\d)\\.(?=\\w)");

    /** Base64 data, which contains every short word by chance, and the escape sequences of HL7 v2. */
    private static final Pattern NOT_TEXT =
            Pattern.compile("(?<![A-Za-z0-9+/])[A-Za-z0-9+/]{72,}+|\\\\(?:[FSTREHN]|\\.[a-z]{2}\\d?)\\\\");

    /** A node of the trie of words. */
    private static final class Node {
        private final Map<String, Node> next = new HashMap<>();
        private final Set<String> keys = new HashSet<>();
    }

    private final Node root = new Node();

    void add(String phrase, String key) {
        Node node = root;
        for (String word : words(phrase).limit(MAX_WORDS).toList()) {
            node = node.next.computeIfAbsent(word, unknown -> new Node());
        }
        node.keys.add(key);
    }

    /** Adds the keys of the phrases that a text contains. Markup is searched both with and without its tags. */
    void find(String text, Set<String> found) {
        if (root.next.isEmpty()) {
            return;
        }
        findInPlainText(NarrativeReader.decodeEntities(text), found);
        if (text.contains("</")) {
            findInPlainText(NarrativeReader.plainText(text), found);
        }
    }

    private void findInPlainText(String text, Set<String> found) {
        List<Node> open = new ArrayList<>();
        words(text).forEachOrdered(word -> {
            open.add(root);
            open.replaceAll(node -> node.next.get(word));
            open.removeIf(Objects::isNull);
            open.forEach(node -> found.addAll(node.keys));
        });
    }

    private static Stream<String> words(String text) {
        String decomposed = Normalizer.normalize(NOT_TEXT.matcher(text).replaceAll(" "), Normalizer.Form.NFD);
        return WORD.matcher(IGNORED.matcher(decomposed).replaceAll("").toLowerCase(Locale.ROOT))
                .results()
                .map(MatchResult::group);
    }
}
