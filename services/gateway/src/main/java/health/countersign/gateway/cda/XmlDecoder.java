package health.countersign.gateway.cda;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Decodes the bytes of an XML document. It detects the encoding as appendix F of XML 1.0 describes. */
final class XmlDecoder {
    private static final int DECLARATION_BYTES = 256;
    private static final String EBCDIC_START = "4c6fa794";
    private static final Pattern DECLARATION =
            Pattern.compile("\\s*<\\?xml[^>]*?encoding\\s*=\\s*[\"']([A-Za-z][\\w.:-]*)[\"']");

    /** The first bytes that identify an encoding, in hexadecimal. UTF-32 must be tested before UTF-16. */
    private static final List<Map.Entry<String, String>> SIGNATURES = List.of(
            Map.entry("0000feff", "UTF-32BE"),
            Map.entry("fffe0000", "UTF-32LE"),
            Map.entry("0000003c", "UTF-32BE"),
            Map.entry("3c000000", "UTF-32LE"),
            Map.entry("efbbbf", "UTF-8"),
            Map.entry("feff", "UTF-16BE"),
            Map.entry("fffe", "UTF-16LE"),
            Map.entry("003c", "UTF-16BE"),
            Map.entry("3c00", "UTF-16LE"));

    private XmlDecoder() {}

    /**
     * Returns the document's characters, without a byte order mark and leading whitespace.
     *
     * @throws InvalidDocumentException if the encoding is unknown, or the bytes are not valid in that encoding
     */
    static String decode(byte[] bytes) {
        String start = HexFormat.of().formatHex(bytes, 0, Math.min(bytes.length, 4));
        Charset charset = SIGNATURES.stream()
                .filter(signature -> start.startsWith(signature.getKey()))
                .findFirst()
                .map(signature -> charset(signature.getValue()))
                .orElseGet(() -> declared(bytes, start.equals(EBCDIC_START) ? charset("IBM037") : ISO_8859_1));
        try {
            String text = charset.newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
            return (text.startsWith("\uFEFF") ? text.substring(1) : text).stripLeading();
        } catch (CharacterCodingException invalid) {
            throw new InvalidDocumentException("The document is not valid " + charset.name()
                    + " text. If it is XML in another encoding, name that encoding in the XML declaration.");
        }
    }

    /**
     * Returns the declared encoding of a document whose first characters take one byte each. A declaration of UTF-16
     * is ignored, because it cannot be true of such a document. Some XML libraries write it into UTF-8 files.
     */
    private static Charset declared(byte[] bytes, Charset family) {
        Matcher declaration =
                DECLARATION.matcher(new String(bytes, 0, Math.min(bytes.length, DECLARATION_BYTES), family));
        Charset charset = declaration.lookingAt() ? charset(declaration.group(1)) : UTF_8;
        return charset.name().startsWith("UTF-16") ? UTF_8 : charset;
    }

    private static Charset charset(String name) {
        if (!Charset.isSupported(name)) {
            throw new InvalidDocumentException("The document's encoding '" + name + "' is not supported.");
        }
        return Charset.forName(name);
    }
}
