package health.countersign.domain;

import java.util.HexFormat;

/** Encodes and validates fixed-length, lower-case hexadecimal strings. */
final class Hex {
    private static final HexFormat FORMAT = HexFormat.of();
    private static final boolean[] IS_DIGIT = new boolean[128];

    static {
        "0123456789abcdef".chars().forEach(digit -> IS_DIGIT[digit] = true);
    }

    private Hex() {}

    static String require(String hex, int bytes, String what) {
        if (hex.length() != 2 * bytes || !isLower(hex)) {
            throw new IllegalArgumentException("%s must be %d lowercase hex digits".formatted(what, 2 * bytes));
        }
        return hex;
    }

    private static boolean isLower(String hex) {
        // Hashes alternate randomly between digits and letters, so a branch for each character would be slow.
        boolean valid = true;
        for (int i = 0; i < hex.length(); i++) {
            char c = hex.charAt(i);
            valid &= c < IS_DIGIT.length && IS_DIGIT[c];
        }
        return valid;
    }

    static String of(byte[] bytes) {
        return FORMAT.formatHex(bytes);
    }

    static byte[] bytes(String hex) {
        return FORMAT.parseHex(hex);
    }
}
