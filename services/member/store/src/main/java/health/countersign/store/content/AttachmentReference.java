package health.countersign.store.content;

import health.countersign.domain.Bytes;
import health.countersign.domain.Digest;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A reference from a card entry to a file that is stored outside the event log. The reference is part of the entry, so
 * only the entry's readers can see it.
 *
 * @param size the size of the plaintext in bytes
 * @param plain the SHA-256 of the plaintext
 * @param file the SHA-256 of the ciphertext, which serves as the name for storing and fetching the file
 * @param key the encryption key, which is used for this file only
 */
public record AttachmentReference(long size, Digest plain, Digest file, Bytes key) {
    /** The maximum size of the plaintext: 100 MiB. */
    public static final long MAX_BYTES = 100L << 20;

    /** The URL of the FHIR extension that holds an attachment reference. */
    public static final String URL = "https://countersign.health/attachment";

    private static final String TEXT = "([1-9][0-9]{0,8}) ([0-9a-f]{64}) ([0-9a-f]{64}) ([0-9a-f]{64})";
    private static final Pattern TEXT_PATTERN = Pattern.compile(TEXT);

    /**
     * Matches a JSON field that references an attachment file. The pattern requires unescaped quotation marks, so it
     * never matches similar text inside a JSON string value.
     */
    private static final Pattern FIELD = Pattern.compile(String.join(
            "\\s*+",
            "\"_(data|url)\"",
            ":",
            "\\{",
            "\"extension\"",
            ":",
            "\\[",
            "\\{",
            "\"url\"",
            ":",
            Pattern.quote("\"" + URL + "\""),
            ",",
            "\"valueString\"",
            ":",
            "\"(" + TEXT + ")\"",
            "\\}",
            "\\]",
            "\\}"));

    /**
     * The location of an attachment reference in a JSON document.
     *
     * @param inline true if the reference takes the place of FHIR's {@code Attachment.data}, false if it accompanies
     *     {@code Attachment.url}
     * @param begin the offset of the JSON field's first byte
     * @param end the offset after the field's last byte
     */
    public record AttachmentField(AttachmentReference attachment, boolean inline, int begin, int end) {}

    /**
     * Returns all attachment fields in the given JSON, in document order. The JSON is either one entry or a response
     * that contains entries.
     */
    public static List<AttachmentField> findAll(byte[] json) {
        String text = new String(json, StandardCharsets.ISO_8859_1);
        if (!text.contains(URL)) {
            return List.of();
        }
        return FIELD.matcher(text)
                .results()
                .flatMap(field -> of(field.group(2)).stream()
                        .map(found ->
                                new AttachmentField(found, field.group(1).equals("data"), field.start(), field.end())))
                .toList();
    }

    /** Parses the format that {@link #text} produces. */
    public static Optional<AttachmentReference> of(String text) {
        return Optional.of(TEXT_PATTERN.matcher(text))
                .filter(Matcher::matches)
                .map(parts -> new AttachmentReference(
                        Long.parseLong(parts.group(1)),
                        new Digest(parts.group(2)),
                        new Digest(parts.group(3)),
                        Bytes.of(HexFormat.of().parseHex(parts.group(4)))))
                .filter(attachment -> attachment.size <= MAX_BYTES);
    }

    /**
     * Returns the reference in the text form that is stored in entries. The text includes the file's encryption key.
     */
    public String text() {
        return size + " " + plain + " " + file + " " + HexFormat.of().formatHex(key.array());
    }

    /**
     * Formats this reference as a JSON field that adds a FHIR extension to an Attachment. {@code element} names the
     * element to extend: {@code data} or {@code url}.
     */
    public String field(String element) {
        return "\"_%s\":{\"extension\":[{\"url\":\"%s\",\"valueString\":\"%s\"}]}".formatted(element, URL, text());
    }
}
