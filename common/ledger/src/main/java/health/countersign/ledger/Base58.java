package health.countersign.ledger;

import java.math.BigInteger;

/** Base 58 with the Bitcoin alphabet, which the ledger uses to encode public keys. */
public final class Base58 {
    private static final String ALPHABET = "123456789ABCDEFGHJKLMNPQRSTUVWXYZabcdefghijkmnopqrstuvwxyz";
    private static final BigInteger BASE = BigInteger.valueOf(58);
    private static final int MAX_LENGTH = 128;
    /** A cache of decoded public keys. The same few keys appear in every transaction. */
    private static final SynchronizedLruCache<String, byte[]> KEYS = new SynchronizedLruCache<>(1_024);

    private Base58() {}

    /** Encodes the bytes. Each leading zero byte becomes a {@code 1}. */
    public static String encode(byte[] bytes) {
        StringBuilder digits = new StringBuilder();
        BigInteger rest = new BigInteger(1, bytes);
        while (rest.signum() > 0) {
            BigInteger[] split = rest.divideAndRemainder(BASE);
            digits.append(ALPHABET.charAt(split[1].intValue()));
            rest = split[0];
        }
        for (int i = 0; i < bytes.length && bytes[i] == 0; i++) {
            digits.append(ALPHABET.charAt(0));
        }
        return digits.reverse().toString();
    }

    /**
     * Decodes the string.
     *
     * @throws IllegalArgumentException if it has characters outside the alphabet or is longer than 128 characters
     */
    public static byte[] decode(String text) {
        if (text.length() > MAX_LENGTH) {
            throw new IllegalArgumentException("the Base58 string is too long");
        }
        BigInteger value = BigInteger.ZERO;
        for (int i = 0; i < text.length(); i++) {
            int digit = ALPHABET.indexOf(text.charAt(i));
            if (digit < 0) {
                throw new IllegalArgumentException("the string contains a character that is not valid in Base58");
            }
            value = value.multiply(BASE).add(BigInteger.valueOf(digit));
        }
        int zeros = 0;
        while (zeros < text.length() && text.charAt(zeros) == ALPHABET.charAt(0)) {
            zeros++;
        }
        byte[] magnitude = value.signum() == 0 ? new byte[0] : value.toByteArray();
        int sign = magnitude.length > 0 && magnitude[0] == 0 ? 1 : 0;
        byte[] bytes = new byte[zeros + magnitude.length - sign];
        System.arraycopy(magnitude, sign, bytes, zeros, magnitude.length - sign);
        return bytes;
    }

    /**
     * Decodes a 32-byte public key.
     *
     * @throws IllegalArgumentException if the string is not the canonical base 58 encoding of 32 bytes
     */
    public static byte[] decodeKey(String text) {
        return KEYS.get(text, Base58::key).clone();
    }

    private static byte[] key(String text) {
        byte[] key = decode(text);
        if (key.length != 32 || !encode(key).equals(text)) {
            throw new IllegalArgumentException("expected a 32-byte public key in Base58");
        }
        return key;
    }
}
