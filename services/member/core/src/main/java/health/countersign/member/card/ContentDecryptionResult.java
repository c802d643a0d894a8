package health.countersign.member.card;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.consortium.keys.SectionKeySet;
import health.countersign.domain.Bytes;
import health.countersign.store.content.Content;
import health.countersign.store.content.ContentMerkleTree;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** The result of reading a change's content. */
public sealed interface ContentDecryptionResult {
    default Optional<Opened> opened() {
        return this instanceof Opened opened ? Optional.of(opened) : Optional.empty();
    }

    /** Returns the Merkle tree of the content, or of the part of it that this organization has. */
    default Optional<ContentMerkleTree> merkleTree() {
        return this instanceof Redacted redacted
                ? Optional.of(redacted.tree())
                : opened().map(opened -> ContentMerkleTree.of(opened.content(), opened.resources()));
    }

    /**
     * The content is decrypted, is well-formed and matches the content hash in the change's header. The review rules
     * still have to validate it.
     *
     * @param storedBodies encodes the entries' bodies for the database
     */
    record Opened(Content content, List<JsonNode> resources, SectionKeySet keys, Supplier<List<Bytes>> storedBodies)
            implements ContentDecryptionResult {
        /** Returns a copy whose bodies are already encoded, so that the thread that stores them need not do so. */
        public Opened withEncodedBodies() {
            List<Bytes> bodies = storedBodies.get();
            return new Opened(content, resources, keys, () -> bodies);
        }
    }

    /** The content of a committed change matches the hash in its header, but some or all of its entries are masked. */
    record Redacted(ContentMerkleTree tree) implements ContentDecryptionResult {}

    /** This organization is not a reader of the section, or is outside a restricted change's audience. */
    record Closed() implements ContentDecryptionResult {}

    /** The key or the ciphertext has not arrived yet. */
    record Waiting() implements ContentDecryptionResult {}

    /**
     * The key and the ciphertext are available, but the content is damaged. Either it cannot be decoded, or it does not
     * match the hash in the change's header.
     */
    record Damaged(MandatoryRefusalReason reason) implements ContentDecryptionResult {}
}
