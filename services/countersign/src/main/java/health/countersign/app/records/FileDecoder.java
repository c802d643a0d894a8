package health.countersign.app.records;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;

/** Converts the text of a file from its original encoding to UTF-8. */
final class FileDecoder {
    private static final Charset UTF_32 = Charset.forName("UTF-32");
    private static final Charset WINDOWS = Charset.forName("windows-1252");

    /**
     * A regex for the non-ASCII characters that the Western and Central European Windows code pages encode identically.
     */
    private static final String UNAMBIGUOUS = "[§°±µÁÂÄÇÉËÍÎÓÔÖÚÜßáâäçéëíîóôöúü]";

    /**
     * The maximum number of consecutive non-ASCII bytes in a file that is decoded as Windows-1252. More than that
     * suggests a non-Latin alphabet, and thus a different code page.
     */
    private static final int MAX_NON_ASCII_RUN = 2;

    private FileDecoder() {}

    /** Thrown if the text of a file cannot be decoded reliably. The message gives the reason. */
    static final class UndecodableFileException extends IOException {
        UndecodableFileException(String cause) {
            super(cause);
        }
    }

    /** Returns the whole text in UTF-8, without a byte order mark. */
    static byte[] decode(byte[] raw) throws UndecodableFileException {
        if (startsWith(raw, 0xef, 0xbb, 0xbf)) {
            return decode(Arrays.copyOfRange(raw, 3, raw.length));
        }
        Optional<Charset> wide = wideCharset(raw);
        if (wide.isPresent()) {
            return toUtf8(raw, wide.get());
        }
        return decodeUtf8OrWindows(raw, 0);
    }

    /**
     * Returns UTF-8 or Windows-1252 text in UTF-8, without a byte order mark.
     *
     * @param linesBefore the number of lines that precede this text in its file
     */
    static byte[] decodeUtf8OrWindows(byte[] raw, int linesBefore) throws UndecodableFileException {
        if (startsWith(raw, 0xef, 0xbb, 0xbf)) {
            return decodeUtf8OrWindows(Arrays.copyOfRange(raw, 3, raw.length), linesBefore);
        }
        return isValidIn(raw, StandardCharsets.UTF_8) ? raw : decodeWindows(raw, linesBefore);
    }

    /** Returns the variant of UTF-16 or UTF-32 that the first bytes of a text indicate, if any. */
    static Optional<Charset> wideCharset(byte[] raw) {
        if (startsWith(raw, 0xff, 0xfe, 0, 0) || startsWith(raw, 0, 0, 0xfe, 0xff)) {
            return Optional.of(UTF_32);
        }
        if (startsWith(raw, 0xff, 0xfe) || startsWith(raw, 0xfe, 0xff)) {
            return Optional.of(StandardCharsets.UTF_16);
        }
        // JSON starts with two ASCII characters, so zero bytes there indicate UTF-16 (RFC 4627, section 3)
        if (raw.length > 3 && raw[0] == 0 && raw[1] != 0) {
            return Optional.of(StandardCharsets.UTF_16BE);
        }
        if (raw.length > 3 && raw[0] != 0 && raw[1] == 0) {
            return Optional.of(StandardCharsets.UTF_16LE);
        }
        return Optional.empty();
    }

    static boolean isGzip(byte[] raw) {
        return startsWith(raw, 0x1f, 0x8b);
    }

    private static byte[] toUtf8(byte[] raw, Charset charset) throws UndecodableFileException {
        try {
            CharBuffer text = decodeStrictly(raw, charset);
            boolean hasBom = text.length() > 0 && text.charAt(0) == '\ufeff';
            CharSequence plain = hasBom ? text.subSequence(1, text.length()) : text;
            return plain.toString().getBytes(StandardCharsets.UTF_8);
        } catch (CharacterCodingException damaged) {
            throw new UndecodableFileException(
                    ("the file appears to be encoded in %s, but contains bytes that are invalid in that"
                                    + " encoding; save the file as UTF-8")
                            .formatted(charset));
        }
    }

    private static CharBuffer decodeStrictly(byte[] raw, Charset charset) throws CharacterCodingException {
        return charset.newDecoder().decode(ByteBuffer.wrap(raw));
    }

    static boolean isValidIn(byte[] raw, Charset charset) {
        try {
            decodeStrictly(raw, charset);
            return true;
        } catch (CharacterCodingException other) {
            return false;
        }
    }

    /**
     * Converts Windows-1252 text to UTF-8. Fails if a byte is ambiguous, because it stands for a different character in
     * another Windows code page.
     */
    private static byte[] decodeWindows(byte[] raw, int linesBefore) throws UndecodableFileException {
        int run = 0;
        for (int i = 0; i < raw.length; i++) {
            run = raw[i] < 0 ? run + 1 : 0;
            if (raw[i] < 0 && (run > MAX_NON_ASCII_RUN || !isUnambiguous(raw[i]))) {
                ReadFailure location = new TextPositionCalculator(raw).failure("", i, "");
                throw new UndecodableFileException(
                        ("line %d, column %d: the file is not UTF-8, and the encoding of this"
                                        + " character is ambiguous; save the file as UTF-8")
                                .formatted(linesBefore + location.line(), location.column()));
            }
        }
        return toUtf8(raw, WINDOWS);
    }

    private static boolean isUnambiguous(byte each) {
        return WINDOWS.decode(ByteBuffer.wrap(new byte[] {each})).toString().matches(UNAMBIGUOUS);
    }

    static boolean startsWith(byte[] raw, int... bytes) {
        for (int i = 0; i < bytes.length; i++) {
            if (raw.length <= i || raw[i] != (byte) bytes[i]) {
                return false;
            }
        }
        return true;
    }
}
