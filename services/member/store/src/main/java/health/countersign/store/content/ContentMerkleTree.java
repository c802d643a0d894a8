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
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import javax.crypto.Mac;

/**
 * The Merkle tree over the salted fields of a change's content. Each FHIR resource contributes seven leaves. The
 * resources appear in the same order as in the content. The change's header contains a hash of the tree's root.
 */
public final class ContentMerkleTree {
    /** A leaf. The salt and the value are absent if its entry is masked. */
    private record Leaf(Optional<Bytes> random, Optional<Bytes> value, Digest hash) {}

    private final List<Optional<Content.Entry>> entries;
    private final List<Leaf> leaves;
    private final MerklePathCalculator tree;

    private ContentMerkleTree(List<Optional<Content.Entry>> entries, List<Leaf> leaves) {
        this.entries = entries;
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
        for (int position = 0; position < resources.size(); position++) {
            int entry = position;
            addLeaves(leaves, content.entries().get(entry), resources.get(entry), field -> salt(mac, entry, field));
        }
        return new ContentMerkleTree(
                content.entries().stream().map(Optional::of).toList(), leaves);
    }

    /** Computes the Merkle tree of content that has masked entries. */
    public static ContentMerkleTree of(RedactedContent content) {
        List<Leaf> leaves = new ArrayList<>();
        for (RedactedContent.Part part : content.parts()) {
            part.entry()
                    .ifPresentOrElse(
                            entry -> addLeaves(
                                    leaves,
                                    entry,
                                    entry.resource(),
                                    field -> part.leaves().get(field.position()).array()),
                            () -> part.leaves()
                                    .forEach(hash -> leaves.add(new Leaf(
                                            Optional.empty(), Optional.empty(), Digest.ofBytes(hash.array())))));
        }
        return new ContentMerkleTree(
                content.parts().stream().map(RedactedContent.Part::entry).toList(), leaves);
    }

    private static void addLeaves(
            List<Leaf> leaves, Content.Entry entry, JsonNode resource, Function<DisclosableField, byte[]> salts) {
        CitableEntryFields summary = CitableEntryFields.forCommitment(resource);
        byte[] body = entry.body().array();
        for (DisclosableField field : DisclosableField.values()) {
            byte[] random = salts.apply(field);
            byte[] value = value(field, summary, body);
            leaves.add(new Leaf(
                    Optional.of(Bytes.of(random)), Optional.of(Bytes.of(value)), MerkleTree.leaf(random, value)));
        }
    }

    /**
     * Returns the commitment: the hash of the Merkle root and leaf count, which binds a change's header to this
     * content.
     */
    public Digest commitment() {
        return ContentCommitmentCalculator.of(leaves.size(), tree.root());
    }

    /** Returns the change's entries in order. A masked entry is empty. */
    public List<Optional<Content.Entry>> entries() {
        return entries;
    }

    /**
     * Returns the leaves as a proof lists them. A leaf is its salt and its value in base64url. The leaf of a masked
     * entry is only its hash in hex, which reveals nothing about the value, because the leaf is salted.
     *
     * @param masks selects further entries to mask
     */
    public List<List<String>> disclose(Predicate<Content.Entry> masks) {
        List<List<String>> disclosed = new ArrayList<>();
        for (int position = 0; position < entries.size(); position++) {
            boolean masked = entries.get(position).filter(masks.negate()).isEmpty();
            for (Leaf leaf : leavesOf(position)) {
                disclosed.add(
                        masked
                                ? List.of(leaf.hash().hex())
                                : List.of(
                                        leaf.random().orElseThrow().base64(),
                                        leaf.value().orElseThrow().base64()));
            }
        }
        return disclosed;
    }

    /** Returns the content without the selected entries. */
    public RedactedContent redact(Predicate<Content.Entry> masks) {
        List<RedactedContent.Part> parts = new ArrayList<>();
        for (int position = 0; position < entries.size(); position++) {
            Optional<Content.Entry> entry = entries.get(position).filter(masks.negate());
            parts.add(new RedactedContent.Part(
                    entry,
                    leavesOf(position).stream()
                            .map(leaf -> entry.isPresent()
                                    ? leaf.random().orElseThrow()
                                    : Bytes.of(leaf.hash().bytes()))
                            .toList()));
        }
        return new RedactedContent(parts);
    }

    private List<Leaf> leavesOf(int position) {
        return leaves.subList(position * Citation.LEAVES_PER_ENTRY, (position + 1) * Citation.LEAVES_PER_ENTRY);
    }

    /** Returns the part of this tree that citations need. It does not retain the content. */
    public CitationProver prover() {
        return new CitationProver(leaves.stream().map(Leaf::random).toList(), tree);
    }

    private static byte[] salt(Mac seeded, int entry, DisclosableField field) {
        return seeded.doFinal((entry + "/" + field.wire()).getBytes(StandardCharsets.UTF_8));
    }

    static byte[] value(DisclosableField field, CitableEntryFields summary, byte[] body) {
        String text = switch (field) {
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
