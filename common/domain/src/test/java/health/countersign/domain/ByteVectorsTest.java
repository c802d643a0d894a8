package health.countersign.domain;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Compares signed and hashed bytes with test vectors from an independent implementation in another language. */
class ByteVectorsTest {
    private final Map<String, String> vectors = read();

    private static Map<String, String> read() {
        try (InputStream in = ByteVectorsTest.class.getResourceAsStream("/vectors/words.tsv")) {
            return new String(in.readAllBytes(), UTF_8)
                    .lines()
                    .map(line -> line.split("\t", 2))
                    .collect(Collectors.toMap(pair -> pair[0], pair -> pair[1]));
        } catch (IOException e) {
            throw new IllegalStateException(e);
        }
    }

    @Test
    void headerAndChangeIdMatchVectors() {
        assertThat(CanonicalJson.text(TestVectorFixtures.header().tree())).isEqualTo(vectors.get("header"));
        assertThat(ChangeId.of(TestVectorFixtures.header()).hex()).isEqualTo(vectors.get("change-id"));
    }

    @ParameterizedTest
    @CsvSource({"insured, insurer", "self-pay,"})
    void relationshipHeaderAndReservedTouchKeyMatchVectors(String kind, String payer) {
        Relationship relationship = new Relationship(
                new OrganizationId("hospital-a"), Optional.ofNullable(payer).map(OrganizationId::new));
        Header header = TestVectorFixtures.claimHeader(relationship);

        assertThat(Header.of(header.tree()).relationship()).contains(relationship);
        assertThat(CanonicalJson.text(header.tree())).isEqualTo(vectors.get("header-" + kind));
        assertThat(ChangeId.of(header).hex()).isEqualTo(vectors.get("change-id-" + kind));
        assertThat(relationship.touchKey(header.card()).hex()).isEqualTo(vectors.get("touch-relationship-" + kind));
    }

    @Test
    void signedStatementsMatchVectors() {
        ChangeId change = ChangeId.of(TestVectorFixtures.header());
        assertThat(sha256(Proposal.signedBytes(TestVectorFixtures.header()))).isEqualTo(vectors.get("proposal-sha256"));
        assertThat(sha256(ReviewResponse.Approval.signedBytes(
                        TestVectorFixtures.CONSORTIUM,
                        change,
                        TestVectorFixtures.CLINIC,
                        ReviewScope.CONTENT,
                        TestVectorFixtures.REMARKS)))
                .isEqualTo(vectors.get("approval-sha256"));
        assertThat(sha256(ReviewResponse.Refusal.signedBytes(
                        TestVectorFixtures.CONSORTIUM, change, TestVectorFixtures.INSURER, TestVectorFixtures.REASONS)))
                .isEqualTo(vectors.get("refusal-sha256"));
    }

    @Test
    void objectionMatchesVector() {
        BatchDraftId position = new BatchDraftId(2, 7, 1, new Digest(TestVectorFixtures.hex("55", 32)));
        List<BatchSealRefusal.Violation> violations = List.of(
                new BatchSealRefusal.Violation(
                        Optional.of(ChangeId.of(TestVectorFixtures.header())), BatchValidityCondition.QUORUM),
                new BatchSealRefusal.Violation(Optional.empty(), BatchValidityCondition.PARENT));

        assertThat(sha256(BatchSealRefusal.signedBytes(position, TestVectorFixtures.INSURER, violations)))
                .isEqualTo(vectors.get("objection-sha256"));
    }

    @Test
    void wrapMatchesVectorAndRoundTrips() {
        Wrap wrap = new Wrap(
                TestVectorFixtures.CONSORTIUM,
                TestVectorFixtures.CARD,
                Section.MEDICAL,
                Wrap.Purpose.INDEX,
                new KeyId(TestVectorFixtures.hex("77", 32)),
                TestVectorFixtures.CLINIC,
                Bytes.of(TestVectorFixtures.filled(5, 80)),
                new OrganizationId("hospital-a"),
                Signature.of(TestVectorFixtures.filled(6, 64)));

        assertThat(sha256(wrap.signedBytes())).isEqualTo(vectors.get("wrap-sha256"));
        assertThat(Wrap.of(wrap.tree())).isEqualTo(wrap);
    }

    @Test
    void batchMatchesVectorAndRoundTrips() {
        assertThat(CanonicalJson.text(TestVectorFixtures.batch().tree())).isEqualTo(vectors.get("batch"));
        assertThat(Batch.of(TestVectorFixtures.batch().tree())).isEqualTo(TestVectorFixtures.batch());
    }

    @Test
    void structuralKeysAndLanesMatchVectors() {
        assertThat(TouchKey.structural(TestVectorFixtures.CARD, TouchKey.CARD).hex())
                .isEqualTo(vectors.get("touch-card"));
        assertThat(TouchKey.structural(TestVectorFixtures.CARD, TouchKey.keys(Section.MEDICAL))
                        .hex())
                .isEqualTo(vectors.get("touch-keys-medical"));
        assertThat(TestVectorFixtures.CARD.lane(4)).hasToString(vectors.get("lane-of-4"));
        assertThat(TestVectorFixtures.CARD.lane(7)).hasToString(vectors.get("lane-of-7"));
    }

    private static String sha256(byte[] bytes) {
        return Digest.of(bytes).hex();
    }
}
