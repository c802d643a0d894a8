package health.countersign.app.proof;

import health.countersign.domain.ChangeId;
import health.countersign.domain.Citation;
import health.countersign.domain.ContentCommitmentCalculator;
import health.countersign.domain.Digest;
import health.countersign.domain.StrictObjectReader;
import java.util.ArrayList;
import java.util.List;

/**
 * One line of a card's file in a pack.
 *
 * @param disclosed the entries that are not masked
 * @param commitment the hash of all entries, which must equal the commitment in the change's header
 */
record ContentLine(DisclosedContent disclosed, Digest commitment) {

    /** Parses a line of a pack with lanes, which cannot have masked entries. */
    static ContentLine of(Object tree) {
        DisclosedContent content = DisclosedContent.of(tree);
        return new ContentLine(content, content.commitment());
    }

    /** Parses a line of an excerpt. Each leaf of a masked entry consists only of its hash. */
    static ContentLine ofExcerpt(Object tree) {
        return StrictObjectReader.read(
                tree, fields -> of(fields.value("change", ChangeId::new), fields.list("leaves", ContentLine::asList)));
    }

    private static List<?> asList(Object leaf) {
        if (leaf instanceof List<?> parts && parts.stream().allMatch(String.class::isInstance)) {
            return parts;
        }
        throw new IllegalArgumentException("a Merkle tree leaf must be a list of strings");
    }

    private static ContentLine of(ChangeId change, List<List<?>> leaves) {
        if (leaves.size() > DisclosedContent.MAX_LEAVES || leaves.size() % Citation.LEAVES_PER_ENTRY != 0) {
            throw new IllegalArgumentException("a change must have at most 10,000 entries, each with 7 leaves");
        }
        List<DisclosedContent.Leaf> disclosed = new ArrayList<>();
        List<Digest> hashes = new ArrayList<>();
        for (int index = 0; index < leaves.size(); index++) {
            List<?> leaf = leaves.get(index);
            boolean isEntryMasked =
                    leaves.get(index - index % Citation.LEAVES_PER_ENTRY).size() == 1;
            if (!isEntryMasked) {
                disclosed.add(DisclosedContent.Leaf.of(leaf));
                hashes.add(disclosed.get(disclosed.size() - 1).hash());
            } else if (leaf.size() == 1) {
                hashes.add(new Digest((String) leaf.get(0)));
            } else {
                throw new IllegalArgumentException("all leaves of a masked entry must be masked");
            }
        }
        return new ContentLine(new DisclosedContent(change, disclosed), ContentCommitmentCalculator.of(hashes));
    }
}
