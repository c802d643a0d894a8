package health.countersign.fhirapi;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.domain.Bytes;
import health.countersign.domain.Digest;
import health.countersign.rules.resource.FhirJsonCodec;
import health.countersign.store.content.AttachmentReference;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class InlineAttachmentFinderTest {
    private static final String LARGE = "QUJD".repeat(InlineAttachmentFinder.MAX_INLINE_BYTES / 4);
    private static final AttachmentReference FILE =
            new AttachmentReference(3, Digest.of(new byte[1]), Digest.of(new byte[2]), Bytes.of(new byte[32]));

    @Test
    void preservesAllOtherBytesOfResource() {
        byte[] resource = utf8("{ \"title\": \"Größe 漢\", \"a\": [{\"data\" :\n\"" + LARGE + "\" , \"n\": 7.20}]}");

        byte[] replaced = InlineAttachmentFinder.replace(
                resource, InlineAttachmentFinder.find(resource, FhirJsonCodec.read(resource)), List.of(FILE));

        assertThat(replaced)
                .isEqualTo(utf8("{ \"title\": \"Größe 漢\", \"a\": [{" + FILE.field("data") + " , \"n\": 7.20}]}"));
        assertThat(AttachmentReference.findAll(replaced))
                .singleElement()
                .extracting(AttachmentReference.AttachmentField::attachment)
                .isEqualTo(FILE);
    }

    @Test
    void decodesBase64WithLineBreaksAndEscapedSlashes() {
        byte[] resource = utf8("{\"data\": \"" + LARGE + "\\r\\n\\/\\/\\/\\/\"}");

        assertThat(InlineAttachmentFinder.find(resource, FhirJsonCodec.read(resource))
                        .get(0)
                        .bytes()
                        .array())
                .startsWith(utf8("ABC"))
                .endsWith(new byte[] {-1, -1, -1});
    }

    @Test
    void leavesSmallOrNonFileDataInline() {
        assertThat(Stream.of(
                                "{\"data\": \"" + "QUJD".repeat(2_000) + "\"}",
                                "{\"dimensions\": 1, \"data\": \""
                                        + "1234 ".repeat(InlineAttachmentFinder.MAX_INLINE_BYTES) + "\"}",
                                "{\"data\": \"" + LARGE + "?\"}",
                                "{\"_data\": {\"id\": \"a\"}, \"data\": \"" + LARGE + "\"}")
                        .map(InlineAttachmentFinderTest::utf8)
                        .flatMap(resource ->
                                InlineAttachmentFinder.find(resource, FhirJsonCodec.read(resource)).stream()))
                .isEmpty();
    }

    @Test
    void ignoresAttachmentQuotedInString() {
        assertThat(AttachmentReference.findAll(
                        JsonObject.of("text", FILE.field("data")).toBuffer().getBytes()))
                .isEmpty();
    }

    private static byte[] utf8(String text) {
        return text.getBytes(UTF_8);
    }
}
