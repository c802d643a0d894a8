package health.countersign.member.card;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.consortium.keys.SectionKeySet;
import health.countersign.domain.Bytes;
import health.countersign.domain.ChangeId;
import health.countersign.domain.Epoch;
import health.countersign.domain.Header;
import health.countersign.domain.MalformedException;
import health.countersign.member.identity.LocalMember;
import health.countersign.rules.resource.ResourceSectionTable.UnsupportedTypeException;
import health.countersign.store.content.CompressedContentCodec;
import health.countersign.store.content.Content;
import health.countersign.store.content.ContentMerkleTree;
import health.countersign.store.content.RedactedContent;
import health.countersign.store.content.SectionKeyContentCipher;
import health.countersign.store.content.StoredBodyCodec;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.entry.EntryTable;
import health.countersign.store.ledger.RestrictedChangeTable;
import java.util.List;
import java.util.Optional;

/** Decrypts and verifies the content of changes, using the section keys in the store. */
public record ChangeContentDecryptor(LocalMember self, SqlSession session) {

    /** Reads the content of a change, if this organization is allowed and able to. */
    public ContentDecryptionResult read(Header header, Optional<Bytes> ciphertext) {
        return read(header, ciphertext, Optional.empty());
    }

    /**
     * Works like {@link #read(Header, Optional)}, but reuses content that was decrypted in advance. That content is
     * returned only if the store allows the read and has the same keys.
     */
    public ContentDecryptionResult read(
            Header header, Optional<Bytes> ciphertext, Optional<ContentDecryptionResult.Opened> decrypted) {
        if (!self.reads(header.section())
                || (ciphertext.isEmpty() && !self.reads(header))
                || self.isErased(session, header)) {
            return new ContentDecryptionResult.Closed();
        }
        Optional<Bytes> restrictedKey =
                header.audience().flatMap(audience -> new RestrictedChangeTable(session).key(ChangeId.of(header)));
        boolean isHiddenFromSite = session.site().isPresent() && !new EntryTable(session).contains(ChangeId.of(header));
        if (isHiddenFromSite || (restrictedKey.isEmpty() && header.isWithheldFrom(self.id()))) {
            return new ContentDecryptionResult.Closed();
        }
        Optional<SectionKeySet> keys = new ChangeKeyFinder(self, session).keysOf(header);
        if (keys.isEmpty()
                || ciphertext.isEmpty()
                || restrictedKey.isPresent() != header.audience().isPresent()) {
            return new ContentDecryptionResult.Waiting();
        }
        return decrypted.isPresent() && decrypted.get().keys().equals(keys.get())
                ? decrypted.get()
                : decrypt(self, header, ciphertext.get(), keys.get(), restrictedKey);
    }

    /** Decrypts and verifies content with the given keys. Does not check whether this organization may read it. */
    public static ContentDecryptionResult decrypt(
            LocalMember self, Header header, Bytes ciphertext, SectionKeySet keys, Optional<Bytes> restrictedKey) {
        return SectionKeyContentCipher.decrypt(keys.contentKey(restrictedKey), header, ciphertext)
                .filter(plain ->
                        isAllowed(plain, self.epoch().at(header.consortium()).orElseGet(self::epoch)))
                .map(plain -> isRedacted(plain, header, ciphertext)
                        ? verifyRedacted(plain, header)
                        : verifyCommitment(plain, header, keys))
                .orElseGet(() -> new ContentDecryptionResult.Damaged(MandatoryRefusalReason.CONTENT_UNREADABLE));
    }

    /**
     * Returns whether the protocol features of a change's epoch allow the form of its plaintext. All readers must agree
     * on which changes are readable.
     */
    private static boolean isAllowed(byte[] plain, Epoch epoch) {
        return !CompressedContentCodec.isCompressed(plain)
                || CompressedContentCodec.of(epoch)
                        .filter(codec -> codec.accepts(plain))
                        .isPresent();
    }

    /** Only a reader can redact content. If an author has signed that form, the content is damaged. */
    private static boolean isRedacted(byte[] plain, Header header, Bytes ciphertext) {
        return RedactedContent.isRedacted(plain)
                && !ciphertext.digest().equals(header.content().ciphertext());
    }

    private static ContentDecryptionResult verifyRedacted(byte[] plain, Header header) {
        try {
            ContentMerkleTree tree = ContentMerkleTree.of(RedactedContent.of(plain));
            return tree.commitment().equals(header.commitment())
                    ? new ContentDecryptionResult.Redacted(tree)
                    : new ContentDecryptionResult.Damaged(MandatoryRefusalReason.COMMITMENT_DIFFERS);
        } catch (UnsupportedTypeException | MalformedException e) {
            return new ContentDecryptionResult.Damaged(MandatoryRefusalReason.CONTENT_UNREADABLE);
        }
    }

    private static ContentDecryptionResult verifyCommitment(byte[] plain, Header header, SectionKeySet keys) {
        try {
            Content content = Content.of(plain);
            boolean compressed = CompressedContentCodec.isCompressed(plain);
            List<JsonNode> resources =
                    content.entries().stream().map(Content.Entry::resource).toList();
            return ContentMerkleTree.of(content, resources).commitment().equals(header.commitment())
                    ? new ContentDecryptionResult.Opened(
                            content, resources, keys, () -> StoredBodyCodec.encode(content.entries(), compressed))
                    : new ContentDecryptionResult.Damaged(MandatoryRefusalReason.COMMITMENT_DIFFERS);
        } catch (UnsupportedTypeException e) {
            return new ContentDecryptionResult.Damaged(MandatoryRefusalReason.TYPE_UNSUPPORTED);
        } catch (MalformedException e) {
            return new ContentDecryptionResult.Damaged(MandatoryRefusalReason.CONTENT_UNREADABLE);
        }
    }
}
