package health.countersign.store.content;

import health.countersign.domain.Bytes;
import health.countersign.domain.ChangeId;
import health.countersign.domain.Citation;
import health.countersign.domain.DisclosableField;
import health.countersign.domain.MerklePathCalculator;
import health.countersign.rules.resource.CitableEntryFields;
import health.countersign.rules.resource.FhirJsonCodec;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Creates citations of the entries of one change. It holds only the salts and the hashes of the change's {@link
 * ContentMerkleTree}, which take at most 170 kB. A citation therefore needs no entry except the cited one.
 */
public final class CitationProver {
    private final List<Optional<Bytes>> salts;
    private final MerklePathCalculator tree;

    CitationProver(List<Optional<Bytes>> salts, MerklePathCalculator tree) {
        this.salts = salts;
        this.tree = tree;
    }

    /**
     * Creates a citation: the given fields of one entry, with Merkle proofs that they are part of the change.
     *
     * @param entry the index of the entry in the change; the entry must not be masked
     * @param body the entry's resource, byte for byte as the change contains it
     */
    public Citation cite(ChangeId change, int entry, Bytes body, Set<DisclosableField> fields) {
        int firstLeaf = entry * Citation.LEAVES_PER_ENTRY;
        byte[] bytes = body.array();
        CitableEntryFields summary = CitableEntryFields.forCommitment(FhirJsonCodec.read(bytes));
        List<Citation.Leaf> opened = fields.stream()
                .sorted()
                .map(field -> new Citation.Leaf(
                        entry,
                        field,
                        salts.get(firstLeaf + field.position()).orElseThrow(),
                        Bytes.of(ContentMerkleTree.value(field, summary, bytes)),
                        tree.path(firstLeaf + field.position())))
                .toList();
        return new Citation(change, tree.leafCount(), opened);
    }
}
