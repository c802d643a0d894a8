package health.countersign.store.content;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.domain.Bytes;
import health.countersign.domain.ChangeId;
import health.countersign.domain.Citation;
import health.countersign.domain.Citation.Leaf;
import health.countersign.domain.Digest;
import health.countersign.domain.DisclosableField;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.RepetitionInfo;
import org.junit.jupiter.api.Test;

class ContentMerkleTreeTest {
    private static final List<DisclosableField> FIELDS = List.of(DisclosableField.values());
    private static final ChangeId CHANGE = new ChangeId("ab".repeat(32));

    @Test
    void commitmentMatchesTestVector() {
        assertThat(leaves(ChangeContentFixtures.one()).commitment().hex())
                .isEqualTo(ContentCryptoTestVectors.COMMITMENT_OF_ONE);
    }

    @Test
    void citationDisclosesOnlyRequestedFields() {
        Citation citation = cite(
                ChangeContentFixtures.one(),
                0,
                EnumSet.of(DisclosableField.TYPE, DisclosableField.ID, DisclosableField.CODE));

        assertThat(citation.matches(leaves(ChangeContentFixtures.one()).commitment()))
                .isTrue();
        assertThat(citation.value(0, DisclosableField.TYPE)).contains("Observation");
        assertThat(citation.value(0, DisclosableField.CODE)).contains("http://loinc.org|8302-2");
        assertThat(citation.value(0, DisclosableField.CONTENT)).isEmpty();
        assertThat(citation.value(0, DisclosableField.PERIOD)).isEmpty();
    }

    @Test
    void anotherSeedGivesAnotherCommitmentOfTheSameEntries() {
        Content content = ChangeContentFixtures.one();
        byte[] seed = new byte[32];
        seed[0] = 1;
        Content salted =
                new Content(Bytes.of(seed), content.reason(), content.entries(), content.facts(), content.citations());

        assertThat(leaves(salted).commitment()).isNotEqualTo(leaves(content).commitment());
    }

    @RepeatedTest(60)
    void genuineCitationVerifiesAndAlteredOneDoesNot(RepetitionInfo repetition) {
        Random random = new Random(repetition.getCurrentRepetition());
        Content content = ChangeContentFixtures.random(random);
        ContentMerkleTree leaves = leaves(content);
        int entry = random.nextInt(content.entries().size());
        Set<DisclosableField> fields = EnumSet.of(FIELDS.get(random.nextInt(FIELDS.size())));
        Citation citation = cite(content, entry, fields);

        assertThat(citation.matches(leaves.commitment())).isTrue();
        assertThat(altered(citation, random).matches(leaves.commitment())).isFalse();
        assertThat(Citation.of(citation.tree())).isEqualTo(citation);
    }

    @RepeatedTest(20)
    void leafDoesNotVerifyAtAnotherPosition(RepetitionInfo repetition) {
        Random random = new Random(repetition.getCurrentRepetition());
        Content content = ChangeContentFixtures.random(random);
        ContentMerkleTree leaves = leaves(content);
        int entries = content.entries().size();
        Citation citation = cite(content, random.nextInt(entries), EnumSet.allOf(DisclosableField.class));

        for (Leaf leaf : citation.opened()) {
            for (int claimed = 1; claimed <= 2 * entries + 2; claimed++) {
                assertThat(atEveryPosition(leaf, claimed))
                        .noneMatch(shown -> shown.matches(leaves.commitment()) && !isAsCommitted(shown, leaf, entries));
            }
        }
    }

    /**
     * Returns one Merkle proof for each position in a tree. Each proof claims that the given leaf is at that position.
     *
     * @param entries the number of FHIR resources that the tree covers
     */
    private static List<Citation> atEveryPosition(Leaf leaf, int entries) {
        List<Citation> shown = new ArrayList<>();
        for (int entry = 0; entry < entries; entry++) {
            for (DisclosableField field : FIELDS) {
                Leaf moved = new Leaf(entry, field, leaf.random(), leaf.value(), leaf.path());
                shown.add(new Citation(CHANGE, entries * Citation.LEAVES_PER_ENTRY, List.of(moved)));
            }
        }
        return shown;
    }

    private static boolean isAsCommitted(Citation shown, Leaf leaf, int entries) {
        return shown.leaves() == entries * Citation.LEAVES_PER_ENTRY
                && shown.opened().equals(List.of(leaf));
    }

    private static Citation altered(Citation citation, Random random) {
        Leaf leaf = citation.opened().get(0);
        Leaf altered = switch (random.nextInt(4)) {
            case 0 -> new Leaf(leaf.entry(), leaf.field(), flipped(leaf.random()), leaf.value(), leaf.path());
            case 1 -> new Leaf(leaf.entry(), leaf.field(), leaf.random(), Bytes.of(new byte[] {42}), leaf.path());
            case 2 -> new Leaf(leaf.entry(), next(leaf.field()), leaf.random(), leaf.value(), leaf.path());
            default -> {
                List<Digest> path = new ArrayList<>(leaf.path());
                path.set(0, Digest.of(new byte[] {1}));
                yield new Leaf(leaf.entry(), leaf.field(), leaf.random(), leaf.value(), path);
            }
        };
        return new Citation(citation.change(), citation.leaves(), List.of(altered));
    }

    private static Bytes flipped(Bytes bytes) {
        byte[] array = bytes.array();
        array[0] ^= 1;
        return Bytes.of(array);
    }

    private static DisclosableField next(DisclosableField field) {
        return FIELDS.get((FIELDS.indexOf(field) + 1) % FIELDS.size());
    }

    private static Citation cite(Content content, int entry, Set<DisclosableField> fields) {
        return leaves(content)
                .prover()
                .cite(CHANGE, entry, content.entries().get(entry).body(), fields);
    }

    private static ContentMerkleTree leaves(Content content) {
        List<JsonNode> resources =
                content.entries().stream().map(Content.Entry::resource).toList();
        return ContentMerkleTree.of(content, resources);
    }
}
