package health.countersign.fhirapi;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.domain.Bytes;
import health.countersign.store.content.AttachmentReference;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;

/** Finds the inline attachment {@code data} that must be moved out of a large resource. */
final class InlineAttachmentFinder {
    /**
     * The maximum size, in bytes, of a resource that keeps its attachments inline. The attachments of a larger resource
     * are moved to separate files.
     */
    static final int MAX_INLINE_BYTES = 256 * 1024;

    /** The minimum length of inline attachment data, in base64 characters, that is worth moving to a separate file. */
    private static final int MIN_DATA_LENGTH = 4_096;

    private static final JsonFactory JSON = new JsonFactory();

    private InlineAttachmentFinder() {}

    /** A {@code data} field, with its byte range in the resource; {@code end} is exclusive. */
    record DataField(int begin, int end, Bytes bytes) {}

    /**
     * Returns the inline {@code data} fields to move to separate files, in document order. A field stays inline if
     * moving it would lose information, for example because it is not valid base64.
     */
    static List<DataField> find(byte[] resource, JsonNode tree) {
        List<DataField> fields = new ArrayList<>();
        try (JsonParser parser = JSON.createParser(resource)) {
            while (resource.length > MAX_INLINE_BYTES && parser.nextToken() != null) {
                if (parser.currentToken() == JsonToken.FIELD_NAME
                        && parser.currentName().equals("data")) {
                    field(
                                    parser,
                                    tree.at(parser.getParsingContext()
                                            .pathAsPointer()
                                            .head()))
                            .ifPresent(fields::add);
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException("failed to parse a resource that was already parsed as valid JSON", e);
        }
        return fields;
    }

    /**
     * Returns the {@code data} field at the parser's position, if it holds attachment data. The {@code data} field of
     * {@code SampledData} is ignored, because that field holds text and not an attachment.
     */
    private static Optional<DataField> field(JsonParser parser, JsonNode holder) throws IOException {
        String text = holder.path("data").asText();
        int begin = (int) parser.currentTokenLocation().getByteOffset();
        if (text.length() < MIN_DATA_LENGTH || holder.has("_data") || holder.has("dimensions") || begin < 0) {
            return Optional.empty();
        }
        parser.nextToken();
        parser.finishToken();
        int end = (int) parser.currentLocation().getByteOffset();
        return decode(text).map(bytes -> new DataField(begin, end, Bytes.of(bytes)));
    }

    /** Decodes base64 that may contain line breaks and other whitespace. */
    static Optional<byte[]> decode(String base64) {
        try {
            String compact =
                    base64.replace("\n", "").replace("\r", "").replace(" ", "").replace("\t", "");
            return Optional.of(Base64.getDecoder().decode(compact)).filter(bytes -> bytes.length > 0);
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    /** Returns the resource with each given inline {@code data} field replaced by a reference to its file. */
    static byte[] replace(byte[] resource, List<DataField> fields, List<AttachmentReference> files) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        int copied = 0;
        for (int i = 0; i < fields.size(); i++) {
            out.write(resource, copied, fields.get(i).begin() - copied);
            out.writeBytes(files.get(i).field("data").getBytes(StandardCharsets.US_ASCII));
            copied = fields.get(i).end();
        }
        out.write(resource, copied, resource.length - copied);
        return out.toByteArray();
    }
}
