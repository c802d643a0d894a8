package health.countersign.store.content;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.domain.Bytes;
import health.countersign.domain.Citation;
import health.countersign.domain.ContentCommitmentCalculator;
import health.countersign.domain.Digest;
import health.countersign.domain.DisclosableField;
import health.countersign.domain.MerklePathCalculator;
import health.countersign.domain.MerkleTree;
import health.countersign.domain.Sha256;
import health.countersign.rules.resource.CitableEntryFields;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import javax.crypto.Mac;

/**
 * The Merkle tree over the salted fields of a change's content. Each FHIR resource contributes seven leaves. The
 * resources appear in the same order as in the content. The change's header contains a hash of the tree's root.
 */
public final class ContentMerkleTree {
    private record Leaf(Bytes random, Bytes value, Digest hash) {}

    private final Bytes seed;
    private final List<Leaf> leaves;
    private final MerklePathCalculator tree;

    private ContentMerkleTree(Bytes seed, List<Leaf> leaves) {
        this.seed = seed;
        this.leaves = leaves;
        this.tree = new MerklePathCalculator(leaves.stream().map(Leaf::hash).toList());
    }

    /**
     * Computes the Merkle tree of a change's content.
     *
     * @param resources the parsed entries, in the same order as in the content
     */
    public static ContentMerkleTree of(Content content, List<JsonNode> resources) {
        Mac mac = Sha256.mac(content.seed().array());
        List<Leaf> leaves = new ArrayList<>(content.entries().size() * Citation.LEAVES_PER_ENTRY);
        for (int entry = 0; entry < resources.size(); entry++) {
            CitableEntryFields summary = CitableEntryFields.forCommitment(resources.get(entry));
            byte[] body = content.entries().get(entry).body().array();
            for (DisclosableField field : DisclosableField.values()) {
                byte[] random = salt(mac, entry, field);
                byte[] value = value(field, summary, body);
                leaves.add(new Leaf(Bytes.of(random), Bytes.of(value), MerkleTree.leaf(random, value)));
            }
        }
        return new ContentMerkleTree(content.seed(), leaves);
    }

    /**
     * Returns the commitment: the hash of the Merkle root and leaf count, which binds a change's header to this
     * content.
     */
    public Digest commitment() {
        return ContentCommitmentCalculator.of(leaves.size(), tree.root());
    }

    /** Passes the salt and the value of every Merkle leaf to the consumer, in order. */
    public void forEach(BiConsumer<Bytes, Bytes> consumer) {
        leaves.forEach(leaf -> consumer.accept(leaf.random(), leaf.value()));
    }

    /** Returns the hash of the leaf at an index. It reveals nothing about the value, because the leaf is salted. */
    public Digest leafHash(int index) {
        return leaves.get(index).hash();
    }

    /** Returns the part of this tree that citations need. It does not retain the content. */
    public CitationProver prover() {
        return new CitationProver(seed, tree);
    }

    static byte[] salt(Mac seeded, int entry, DisclosableField field) {
        return seeded.doFinal((entry + "/" + field.wire()).getBytes(StandardCharsets.UTF_8));
    }

    static byte[] value(DisclosableField field, CitableEntryFields summary, byte[] body) {
        String text =
                switch (field) {
                    case CONTENT -> "";
                    case TYPE -> summary.type();
                    case ID -> summary.id();
                    case CODE -> summary.code();
                    case PERIOD -> summary.period();
                    case ENCOUNTER -> summary.encounter();
                    case PATIENT -> summary.patient();
                };
        return field == DisclosableField.CONTENT ? body : text.getBytes(StandardCharsets.UTF_8);
    }
}
