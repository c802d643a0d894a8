package health.countersign.domain;

import java.util.Base64;

/** Encodes and decodes base64url without padding (RFC 4648 section 5). Non-canonical encodings are rejected. */
public final class Base64Url {
    private static final String ALPHABET = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_";

    private Base64Url() {}

    public static String encode(byte[] bytes) {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    }

    /** Decodes the string. Rejects padding, other alphabets and unused bits that are not zero. */
    public static byte[] decode(String text) {
        if (text.indexOf('=') >= 0 || !lastIsCanonical(text)) {
            throw new IllegalArgumentException("the value must be canonical base64url, without padding");
        }
        return Base64.getUrlDecoder().decode(text);
    }

    /**
     * Checks that the unused bits of the last character are zero. A final group of two characters has four unused bits,
     * and a group of three has two.
     */
    private static boolean lastIsCanonical(String text) {
        int unused = switch (text.length() % 4) {
            case 2 -> 0b1111;
            case 3 -> 0b11;
            default -> 0;
        };
        return unused == 0 || (ALPHABET.indexOf(text.charAt(text.length() - 1)) & unused) == 0;
    }

    static void require(String text, int bytes, String what) {
        if (decode(text).length != bytes) {
            throw new IllegalArgumentException("%s must be %d bytes long".formatted(what, bytes));
        }
    }
}
