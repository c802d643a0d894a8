package health.countersign.gateway.subject;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * An X12 segment that has not been validated.
 *
 * @param elements the tag, followed by the elements
 */
record X12RawSegment(List<String> elements, Syntax syntax) {
    static final X12RawSegment NONE = new X12RawSegment(List.of(""), Syntax.DEFAULT);

    /** Finds the delimiters of an ISA segment, which may be wrapped and whose elements may lack their padding. */
    private static final Pattern ISA = Pattern.compile(
            "ISA([^\\p{Alnum}\\s])(?:(?:(?!\\1).){0,40}+\\1){15}[\\r\\n]*+(\\S)[\\r\\n]*+([^\\p{Alnum}\\s])?",
            Pattern.DOTALL);

    private static final Pattern LINE_BREAKS = Pattern.compile("[\\r\\n]");

    /** The delimiters of an interchange. */
    record Syntax(String element, String component, char terminator) {
        static final Syntax DEFAULT = new Syntax("*", ":", '~');

        private boolean ends(char character) {
            return character == terminator || (terminator == '\n' && character == '\r');
        }
    }

    /** Splits a file into segments. Each ISA segment sets the delimiters for the segments that follow it. */
    static List<X12RawSegment> split(String text) {
        List<X12RawSegment> segments = new ArrayList<>();
        Syntax syntax = Syntax.DEFAULT;
        Matcher isa = ISA.matcher(text);
        int start = skipSpace(text, 0);
        while (start < text.length()) {
            int end = start;
            if (text.startsWith("ISA", start)
                    && isa.region(start, text.length()).lookingAt()) {
                syntax = new Syntax(
                        isa.group(1),
                        isa.group(2),
                        isa.group(3) == null ? '\n' : isa.group(3).charAt(0));
                end = isa.end(2);
            }
            while (end < text.length() && !syntax.ends(text.charAt(end))) {
                end++;
            }
            String line = LINE_BREAKS.matcher(text.substring(start, end)).replaceAll("");
            segments.add(new X12RawSegment(List.of(line.split(Pattern.quote(syntax.element()), -1)), syntax));
            start = skipSpace(text, end + 1);
        }
        return segments;
    }

    private static int skipSpace(String text, int from) {
        int index = from;
        while (index < text.length() && (text.charAt(index) <= ' ' || text.charAt(index) == '\ufeff')) {
            index++;
        }
        return index;
    }

    String tag() {
        return get(0);
    }

    boolean is(String wanted) {
        return tag().equals(wanted);
    }

    /** Returns an element, counting from 1, or an empty string. */
    String get(int element) {
        return element < elements.size() ? elements.get(element).strip() : "";
    }

    X12RawSegment with(int element, Object value) {
        List<String> copy = new ArrayList<>(elements);
        while (copy.size() <= element) {
            copy.add("");
        }
        copy.set(element, value.toString());
        return new X12RawSegment(copy, syntax);
    }

    /** Returns the segment with its terminator, on a line of its own. */
    String line() {
        return String.join(syntax.element(), elements) + (syntax.terminator() == '\n' ? "" : syntax.terminator())
                + "\n";
    }
}
