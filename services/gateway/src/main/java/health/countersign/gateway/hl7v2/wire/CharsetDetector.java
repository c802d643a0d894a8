package health.countersign.gateway.hl7v2.wire;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Determines the character set of an HL7 v2 message from MSH-18. If MSH-18 is empty, UTF-8 is tried first, and then the
 * endpoint's default character set.
 */
final class CharsetDetector {
    /**
     * Translates the character set names that Java does not know. The key is a name from HL7 table 0211, and the value
     * is Java's name. 8859/1 maps to Windows-1252, because senders that declare 8859/1 often send Windows-1252
     * characters.
     */
    private static final Map<String, String> NAMES = Map.of(
            "8859/1", "windows-1252",
            "ISO IR100", "windows-1252",
            "ISO IR87", "ISO-2022-JP",
            "GB 18030-2000", "GB18030",
            "KS X 1001", "EUC-KR",
            "BIG-5", "Big5",
            "CNS 11643-1992", "x-EUC-TW");

    /** The MSH-18 values for which the character set is detected from the message's bytes. */
    private static final Set<String> AUTODETECTED = Set.of(
            "",
            "ASCII",
            "US-ASCII",
            "ISO IR6",
            "UNICODE",
            "UNICODE UTF-8",
            "UTF-8",
            "UTF8",
            "ISO IR192",
            "UNICODE UTF-16");

    private CharsetDetector() {}

    /**
     * Returns the character set that MSH-18 declares. Returns empty if the message's bytes are not valid in that
     * character set. An unknown character set name is treated as ASCII.
     */
    static Optional<Charset> of(String declared, byte[] bytes, Charset fallback) {
        String name = declared.toUpperCase(Locale.ROOT);
        // An editor that saves a file as UTF-8 leaves MSH-18 as it is. Latin text is practically never valid UTF-8.
        if (name.startsWith("8859/") && !canDecode(StandardCharsets.US_ASCII, bytes) && canDecode(UTF_8, bytes)) {
            return Optional.of(UTF_8);
        }
        if (AUTODETECTED.contains(name)) {
            return Stream.of(UTF_8, fallback)
                    .filter(charset -> canDecode(charset, bytes))
                    .findFirst();
        }
        try {
            Charset named = Charset.forName(NAMES.getOrDefault(name, name.replace("8859/", "ISO-8859-")));
            return Optional.of(named).filter(charset -> isLikeAscii(charset) && canDecode(charset, bytes));
        } catch (IllegalArgumentException unknown) {
            return Optional.of(StandardCharsets.US_ASCII).filter(charset -> canDecode(charset, bytes));
        }
    }

    /**
     * Decodes the bytes of an HL7 v2 hexadecimal escape sequence. It uses {@code charset} if the bytes are valid in
     * that character set, and {@code fallback} otherwise. {@code charset} can be wrong for these bytes, because it was
     * detected while they were still escaped as ASCII hex digits.
     */
    static String read(byte[] bytes, Charset charset, Charset fallback) {
        return new String(bytes, canDecode(charset, bytes) ? charset : fallback);
    }

    private static boolean isLikeAscii(Charset charset) {
        return charset.canEncode() && Arrays.equals("MSH".getBytes(charset), "MSH".getBytes(UTF_8));
    }

    private static boolean canDecode(Charset charset, byte[] bytes) {
        try {
            charset.newDecoder().decode(ByteBuffer.wrap(bytes));
            return true;
        } catch (CharacterCodingException other) {
            return false;
        }
    }
}
