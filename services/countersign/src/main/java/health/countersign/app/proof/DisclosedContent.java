package health.countersign.app.proof;

import health.countersign.domain.Bytes;
import health.countersign.domain.ChangeId;
import health.countersign.domain.Citation;
import health.countersign.domain.ContentCommitmentCalculator;
import health.countersign.domain.Digest;
import health.countersign.domain.MerkleTree;
import health.countersign.domain.StrictObjectReader;
import health.countersign.store.content.AttachmentReference;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The content of a change, in the form of the leaves of a Merkle tree. Each leaf is a field value with a random salt,
 * or only a hash if its entry is masked. Anyone can hash the leaves and compare the result with the content hash in the
 * change's header.
 *
 * @param leaves seven leaves for each entry that is not masked, in the order of {@link
 *     health.countersign.domain.DisclosableField}
 * @param masked the hashes of the leaves of masked entries, by their positions among all leaves
 */
public record DisclosedContent(ChangeId change, List<Leaf> leaves, Map<Integer, Digest> masked) {
    private static final int MAX_LEAVES = 70_000;
    private static final int SALT_BYTES = 32;

    public DisclosedContent {
        leaves = List.copyOf(leaves);
        masked = Map.copyOf(masked);
        int count = leaves.size() + masked.size();
        if (leaves.isEmpty() || count > MAX_LEAVES || count % Citation.LEAVES_PER_ENTRY != 0) {
            throw new IllegalArgumentException(
                    "the disclosed content of the change is malformed: it must have 1 to 10,000 entries,"
                            + " each with 7 fields (Merkle tree leaves)");
        }
    }

    /** Creates content without masked entries. */
    public DisclosedContent(ChangeId change, List<Leaf> leaves) {
        this(change, leaves, Map.of());
    }

    /** One leaf of the Merkle tree: a field value and the 32-byte random salt that is hashed with it. */
    public record Leaf(Bytes random, Bytes value) {
        public Leaf {
            if (random.length() != SALT_BYTES) {
                throw new IllegalArgumentException("the random salt of a Merkle tree leaf must be 32 bytes long");
            }
        }

        Digest hash() {
            return MerkleTree.leaf(random.array(), value.array());
        }

        private static Leaf of(List<?> pair) {
            if (pair.size() != 2) {
                throw new IllegalArgumentException(
                        "a Merkle tree leaf must be a list of two elements: a salt and a value");
            }
            return new Leaf(Bytes.ofBase64((String) pair.get(0)), Bytes.ofBase64((String) pair.get(1)));
        }
    }

    /**
     * Computes the commitment, a hash over the content's Merkle tree. It must equal the commitment in the change's
     * signed header.
     */
    public Digest commitment() {
        return ContentCommitmentCalculator.of(mapLeaves(Leaf::hash, hash -> hash));
    }

    private <T> List<T> mapLeaves(Function<Leaf, T> ofDisclosed, Function<Digest, T> ofMasked) {
        Iterator<Leaf> disclosed = leaves.iterator();
        List<T> all = new ArrayList<>();
        for (int index = 0; index < leaves.size() + masked.size(); index++) {
            Digest hash = masked.get(index);
            all.add(hash == null ? ofDisclosed.apply(disclosed.next()) : ofMasked.apply(hash));
        }
        return all;
    }

    /** Returns the attachments that the FHIR resources in this change refer to. */
    public List<AttachmentReference> attachments() {
        return resources()
                .flatMap(body ->
                        AttachmentReference.findAll(body).stream().map(AttachmentReference.AttachmentField::attachment))
                .toList();
    }

    /** Returns the signed bytes of each FHIR resource. */
    Stream<byte[]> resources() {
        return IntStream.range(0, leaves.size() / Citation.LEAVES_PER_ENTRY)
                .mapToObj(entry ->
                        leaves.get(entry * Citation.LEAVES_PER_ENTRY).value().array());
    }

    /** Returns the content as the JSON tree that is stored in a pack. */
    public Map<String, Object> tree() {
        Map<String, Object> tree = new LinkedHashMap<>();
        tree.put("change", change.hex());
        tree.put(
                "leaves",
                this.<Object>mapLeaves(
                        leaf -> List.of(leaf.random().base64(), leaf.value().base64()), hash -> List.of(hash.hex())));
        return tree;
    }

    /**
     * Parses the content of a change from JSON with a strict parser, but does not verify the content. To verify the
     * content, compare its hash ({@link #commitment}) with the hash in the change's header.
     */
    public static DisclosedContent of(Object tree) {
        return StrictObjectReader.read(
                tree,
                fields -> of(fields.value("change", ChangeId::new), fields.list("leaves", DisclosedContent::asList)));
    }

    /** Parses leaves as a pack or a proof lists them. */
    static DisclosedContent of(ChangeId change, List<List<?>> all) {
        List<Leaf> leaves = new ArrayList<>();
        Map<Integer, Digest> masked = new HashMap<>();
        for (int index = 0; index < all.size(); index++) {
            List<?> leaf = all.get(index);
            if (all.get(index - index % Citation.LEAVES_PER_ENTRY).size() != 1) {
                leaves.add(Leaf.of(leaf));
            } else if (leaf.size() == 1) {
                masked.put(index, new Digest((String) leaf.get(0)));
            } else {
                throw new IllegalArgumentException("all leaves of a masked entry must be masked");
            }
        }
        return new DisclosedContent(change, leaves, masked);
    }

    private static List<?> asList(Object leaf) {
        if (leaf instanceof List<?> parts && parts.stream().allMatch(String.class::isInstance)) {
            return parts;
        }
        throw new IllegalArgumentException("a Merkle tree leaf must be a list of strings");
    }
}
