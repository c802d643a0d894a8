package health.countersign.domain;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;

/**
 * Serializes a tree of JSON values to the canonical bytes that are signed and stored on the ledger.
 *
 * <p>A tree contains only {@code Map<String, ?>}, {@code List<?>}, {@code String}, {@code Long}, {@code Integer},
 * {@code Boolean} and {@code null}. The output is UTF-8 JSON without whitespace, with keys sorted by Unicode code
 * point. It uses JSON's short escapes where they exist, writes other control characters as {@code \\u00XX} with
 * upper-case hex digits, and leaves all other characters unescaped. This is the encoding that BigchainDB 2.2 hashes.
 */
public final class CanonicalJson {
    /** Orders strings by Unicode code point, which differs from {@code String.compareTo} beyond U+FFFF. */
    public static final Comparator<String> BY_CODE_POINT = CanonicalJson::compareCodePoints;

    private static final Comparator<Map.Entry<?, ?>> BY_KEY =
            (left, right) -> compareCodePoints((String) left.getKey(), (String) right.getKey());

    private static final char[] HEX = "0123456789ABCDEF".toCharArray();

    private CanonicalJson() {}

    /** Returns the canonical bytes of a tree. Rejects values that are not allowed on the ledger. */
    public static byte[] bytes(Object tree) {
        return text(tree).getBytes(StandardCharsets.UTF_8);
    }

    /** Returns the canonical string of a tree. Rejects values that are not allowed on the ledger. */
    public static String text(Object tree) {
        StringBuilder out = new StringBuilder(256);
        write(tree, out);
        return out.toString();
    }

    private static void write(Object value, StringBuilder out) {
        if (value == null || value instanceof Boolean || value instanceof Long || value instanceof Integer) {
            out.append(value);
        } else if (value instanceof String string) {
            writeString(string, out);
        } else if (value instanceof Map<?, ?> map) {
            writeObject(map, out);
        } else if (value instanceof List<?> list) {
            writeArray(list, out);
        } else {
            throw new IllegalArgumentException(
                    "cannot write a value of type " + value.getClass().getSimpleName() + " as canonical JSON");
        }
    }

    private static void writeObject(Map<?, ?> map, StringBuilder out) {
        Map.Entry<?, ?>[] fields = map.entrySet().toArray(new Map.Entry<?, ?>[0]);
        Arrays.sort(fields, BY_KEY);
        char separator = '{';
        for (Map.Entry<?, ?> field : fields) {
            out.append(separator);
            writeString((String) field.getKey(), out);
            out.append(':');
            write(field.getValue(), out);
            separator = ',';
        }
        out.append(fields.length == 0 ? "{}" : "}");
    }

    private static void writeArray(List<?> list, StringBuilder out) {
        char separator = '[';
        for (Object item : list) {
            out.append(separator);
            write(item, out);
            separator = ',';
        }
        out.append(list.isEmpty() ? "[]" : "]");
    }

    private static void writeString(String string, StringBuilder out) {
        out.append('"');
        int plain = 0;
        for (int i = 0; i < string.length(); i++) {
            char c = string.charAt(i);
            if (c < 0x20 || c == '"' || c == '\\') {
                out.append(string, plain, i);
                writeEscaped(c, out);
                plain = i + 1;
            } else if (Character.isSurrogate(c)) {
                i = requirePair(string, i);
            }
        }
        // Copy the remaining characters as a substring. That is a bulk copy, whereas append(string, start, end) copies
        // one char at a time.
        out.append(string.substring(plain)).append('"');
    }

    /**
     * Checks that the character at index {@code at} starts a surrogate pair, and returns the index of the pair's low
     * surrogate. A lone surrogate is rejected, because it has no UTF-8 encoding.
     */
    private static int requirePair(String string, int at) {
        boolean pair = Character.isHighSurrogate(string.charAt(at))
                && at + 1 < string.length()
                && Character.isLowSurrogate(string.charAt(at + 1));
        if (!pair) {
            throw new InvalidChangeException("cannot encode a string with an unpaired surrogate as UTF-8");
        }
        return at + 1;
    }

    private static void writeEscaped(char c, StringBuilder out) {
        switch (c) {
            case '"' -> out.append("\\\"");
            case '\\' -> out.append("\\\\");
            case '\b' -> out.append("\\b");
            case '\f' -> out.append("\\f");
            case '\n' -> out.append("\\n");
            case '\r' -> out.append("\\r");
            case '\t' -> out.append("\\t");
            default -> out.append("\\u00").append(HEX[c >> 4]).append(HEX[c & 15]);
        }
    }

    private static int compareCodePoints(String left, String right) {
        int shared = Math.min(left.length(), right.length());
        for (int i = 0; i < shared; i++) {
            char a = left.charAt(i);
            char b = right.charAt(i);
            if (a != b) {
                boolean oneIsSurrogate = Character.isSurrogate(a) != Character.isSurrogate(b);
                return oneIsSurrogate ? (Character.isSurrogate(a) ? 1 : -1) : Character.compare(a, b);
            }
        }
        return Integer.compare(left.length(), right.length());
    }
}
