package health.countersign.store.content;

import static health.countersign.store.content.CompressedContentCodec.LARGE_CLAIMS;
import static health.countersign.store.content.CompressedContentCodec.STANDARD;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import health.countersign.domain.Bytes;
import health.countersign.domain.ChangeId;
import health.countersign.domain.Citation;
import health.countersign.domain.Digest;
import health.countersign.domain.DisclosableField;
import health.countersign.domain.Header;
import health.countersign.domain.MalformedException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.DeflaterOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class CompressedContentCodecTest {
    private static final String MANIFEST = """
            {"citations":[],"entries":[{"body":"%s","id":"a","type":"Basic"}],"facts":[],"reason":"r",\
            "seed":"AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA","v":1}""";

    private static final int KIB = 1024;

    @ParameterizedTest
    @EnumSource
    void roundTripsLargeContentInPaddedPlaintext(CompressedContentCodec codec) {
        Content content = content(IntStream.range(0, Content.MAX_ENTRIES)
                .mapToObj(i -> ChangeContentFixtures.observation("o" + i, i + ".0"))
                .toList());

        byte[] plain = codec.encode(content).orElseThrow();

        assertThat(Content.of(plain)).isEqualTo(content);
        assertThat(plain.length % 1024).isZero();
        assertThat(plain.length).isLessThan(content.bytes().length / 5);
    }

    @ParameterizedTest
    @EnumSource
    void leavesSmallOversizedAndRandomContentUncompressed(CompressedContentCodec codec) {
        byte[] random = new byte[20_000];
        new Random(1).nextBytes(random);

        assertThat(codec.encode(withBody(new byte[8_191]))).isEmpty();
        assertThat(codec.encode(withBody(new byte[8_192]))).isPresent();
        int limit = codec == STANDARD ? CompressedContentCodec.STANDARD_BYTES : 4_000_000;
        assertThat(codec.encode(withBody(new byte[limit - 1]))).isEmpty();
        assertThat(codec.encode(withBody(random))).isEmpty();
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
                plaintext(parts(manifest, " ".repeat(CompressedContentCodec.STANDARD_BYTES)), 0));

        assertThat(invalid)
                .allSatisfy(
                        plain -> assertThatThrownBy(() -> Content.of(plain)).isInstanceOf(MalformedException.class));
    }

    @ParameterizedTest
    @CsvSource({"STANDARD, 524288", "LARGE_CLAIMS, 4000000"})
    void expandsUpToTheLimitOfTheProtocolReference(CompressedContentCodec codec, int limit) throws IOException {
        byte[] largest = Arrays.copyOf(plaintext(partsOfSize(limit), 0), 256 * KIB);
        byte[] tooLarge = Arrays.copyOf(plaintext(partsOfSize(limit + 1), 0), 256 * KIB);

        assertThat(codec.accepts(largest)).isTrue();
        assertThat(codec.accepts(tooLarge)).isFalse();
        assertThatThrownBy(() -> codec.decode(tooLarge)).isInstanceOf(MalformedException.class);

        Content content = codec.decode(largest);
        Content longer = new Content(content.seed(), "r2", content.entries(), content.facts(), List.of());
        assertThat(codec.encode(content).map(Content::of)).contains(content);
        assertThat(codec.encode(longer)).isEmpty();
    }

    @Test
    void largeContentMayExpandAtMostSixteenfold() {
        Content content = withBody(new byte[3_000_000]);

        byte[] plain = LARGE_CLAIMS.encode(content).orElseThrow();

        assertThat(Content.of(plain)).isEqualTo(content);
        assertThat(plain.length).isBetween(3_000_000 / 16, 3_000_000 / 15);
        assertThat(LARGE_CLAIMS.accepts(Arrays.copyOf(plain, 3_000_000 / 16))).isFalse();
    }

    @Test
    void rejectsStreamThatIsLongerThanItsAcceptedSize() throws IOException {
        byte[] plain = plaintext(partsOfSize(1024 * KIB), -600 * KIB);

        assertThat(STANDARD.accepts(plain)).isTrue();
        assertThatThrownBy(() -> Content.of(plain)).isInstanceOf(MalformedException.class);
    }

    @Test
    void citationsCountTowardTheMinimumSizeOnlyWithLargeClaims() {
        assertThat(STANDARD.encode(citing(2))).isEmpty();
        assertThat(LARGE_CLAIMS.encode(citing(1))).isEmpty();
        assertThat(LARGE_CLAIMS.encode(citing(2))).isPresent();
    }

    @Test
    void citationsOfUnrelatedChangesCompressToLessThanARecordHolds() {
        Content content = citing(Header.MAX_TOUCHES);

        byte[] plain = LARGE_CLAIMS.encode(content).orElseThrow();

        assertThat(Content.of(plain)).isEqualTo(content);
        // A record holds 900 KiB in base64. The largest header and the wraps take less than 100 KiB of it.
        assertThat(plain.length).isLessThan(800 * KIB * 3 / 4);
    }

    /** Returns content with a small body, and citations that each come from a different full change. */
    private static Content citing(int citations) {
        return new Content(
                ChangeContentFixtures.SEED,
                "claim",
                ChangeContentFixtures.one().entries(),
                List.of(),
                Stream.generate(CompressedContentCodecTest::leastCompressibleCitation)
                        .limit(citations)
                        .toList());
    }

    /** The leaves of an entry are adjacent, so they lie in at most two subtrees of eight leaves. */
    private static Citation leastCompressibleCitation() {
        List<List<Digest>> subtreePaths = List.of(hashes(8).toList(), hashes(8).toList());
        List<Citation.Leaf> leaves = Stream.of(DisclosableField.values())
                .filter(field -> field != DisclosableField.CONTENT)
                .map(field -> new Citation.Leaf(
                        0,
                        field,
                        Bytes.random(32),
                        Bytes.random(32),
                        Stream.concat(hashes(3), subtreePaths.get(field.position() % 2).stream())
                                .toList()))
                .toList();
        return new Citation(
                new ChangeId(Bytes.random(32).digest().hex()), Content.MAX_ENTRIES * Citation.LEAVES_PER_ENTRY, leaves);
    }

    private static Stream<Digest> hashes(int count) {
        return Stream.generate(() -> Bytes.random(32).digest()).limit(count);
    }

    /** Returns valid parts with an 8 KiB body, whose manifest is filled up with one long fact. */
    private static byte[] partsOfSize(int size) {
        String body = " ".repeat(8 * KIB);
        String manifest = MANIFEST.formatted("").replace("\"facts\":[]", "\"facts\":[\"#\"]");
        return parts(manifest.replace("#", "f".repeat(size - parts(manifest, body).length + 1)), body);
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
