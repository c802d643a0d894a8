package health.countersign.store.content;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import health.countersign.domain.Bytes;
import health.countersign.domain.MalformedException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.zip.DeflaterOutputStream;
import org.junit.jupiter.api.Test;

class CompressedContentCodecTest {
    private static final String MANIFEST = """
            {"citations":[],"entries":[{"body":"%s","id":"a","type":"Basic"}],"facts":[],"reason":"r",\
            "seed":"AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA","v":1}""";

    @Test
    void roundTripsLargeContentInPaddedPlaintext() {
        Content content = content(IntStream.range(0, Content.MAX_ENTRIES)
                .mapToObj(i -> ChangeContentFixtures.observation("o" + i, i + ".0"))
                .toList());

        byte[] plain = CompressedContentCodec.encode(content).orElseThrow();

        assertThat(Content.of(plain)).isEqualTo(content);
        assertThat(plain.length % 1024).isZero();
        assertThat(plain.length).isLessThan(content.bytes().length / 5);
    }

    @Test
    void leavesSmallOversizedAndRandomContentUncompressed() {
        byte[] random = new byte[20_000];
        new Random(1).nextBytes(random);

        assertThat(CompressedContentCodec.encode(withBody(new byte[8_191]))).isEmpty();
        assertThat(CompressedContentCodec.encode(withBody(new byte[8_192]))).isPresent();
        assertThat(CompressedContentCodec.encode(withBody(new byte[CompressedContentCodec.MAX_BYTES - 1])))
                .isEmpty();
        assertThat(CompressedContentCodec.encode(withBody(random))).isEmpty();
    }

    @Test
    void decodesTheFormatOfTheProtocolReference() throws IOException {
        Content content = Content.of(plaintext(parts(MANIFEST.formatted(""), "{}"), 0));

        assertThat(content.reason()).isEqualTo("r");
        assertThat(content.entries()).containsExactly(new Content.Entry("Basic", "a", Bytes.of("{}".getBytes(UTF_8))));
    }

    @Test
    void rejectsEveryDeviationFromTheFormat() throws IOException {
        String manifest = MANIFEST.formatted("");
        byte[] valid = plaintext(parts(manifest, "{}"), 0);
        byte[] badPadding = Arrays.copyOf(valid, valid.length + 2);
        badPadding[valid.length + 1] = 1;

        List<byte[]> invalid = List.of(
                new byte[] {1},
                badPadding,
                Arrays.copyOf(valid, valid.length - 1),
                plaintext(parts(manifest, "{}"), 1),
                plaintext(parts(manifest, "{}"), -1),
                plaintext(parts(manifest), 0),
                plaintext(parts(manifest, "{}", "{}"), 0),
                plaintext(parts(MANIFEST.formatted("e30"), "{}"), 0),
                plaintext(new byte[] {-1, -1, -1, -1}, 0),
                plaintext(parts(manifest, " ".repeat(CompressedContentCodec.MAX_BYTES)), 0));

        assertThat(invalid)
                .allSatisfy(
                        plain -> assertThatThrownBy(() -> Content.of(plain)).isInstanceOf(MalformedException.class));
    }

    private static Content withBody(byte[] body) {
        return content(List.of(new Content.Entry("Basic", "a", Bytes.of(body))));
    }

    private static Content content(List<Content.Entry> entries) {
        return new Content(ChangeContentFixtures.SEED, "import", entries, List.of("paid|Claim/1"), List.of());
    }

    private static byte[] parts(String... parts) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        for (String part : parts) {
            bytes.writeBytes(ByteBuffer.allocate(4).putInt(part.length()).array());
            bytes.writeBytes(part.getBytes(UTF_8));
        }
        return bytes.toByteArray();
    }

    private static byte[] plaintext(byte[] parts, int sizeError) throws IOException {
        ByteArrayOutputStream plain = new ByteArrayOutputStream();
        plain.write(1);
        plain.writeBytes(ByteBuffer.allocate(4).putInt(parts.length + sizeError).array());
        try (DeflaterOutputStream zlib = new DeflaterOutputStream(plain)) {
            zlib.write(parts);
        }
        return plain.toByteArray();
    }
}
