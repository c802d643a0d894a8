package health.countersign.member.card;

import health.countersign.consortium.keys.SectionKeySet;
import health.countersign.domain.Bytes;
import health.countersign.domain.ChangeId;
import health.countersign.domain.Header;
import health.countersign.domain.Proposal;
import health.countersign.domain.TouchKey;
import health.countersign.member.card.LateReaderPolicy.WithheldEntries;
import health.countersign.member.identity.LocalMember;
import health.countersign.store.content.Content;
import health.countersign.store.content.ContentMerkleTree;
import health.countersign.store.content.RedactedContent;
import health.countersign.store.content.SectionKeyContentCipher;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.entry.EntryTable;
import health.countersign.store.ledger.MissingContentTable;
import health.countersign.store.ledger.RestrictedChangeTable;
import health.countersign.store.proposal.ContentState;
import health.countersign.store.proposal.ProposalTable;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Stores a committed change without the entries that the {@link LateReaderPolicy} withholds from this organization. The
 * {@link RedactedContent} also replaces the signed ciphertext, which this organization's keys would decrypt.
 */
public record ChangeRedactor(LocalMember self, SqlSession session, Instant now) {
    /**
     * Stores the redacted form of a change if the content arrived in that form, or has a withheld entry.
     *
     * @param content the result of decrypting the stored ciphertext
     * @return false if nothing was stored, because the content is unreadable or can be stored whole
     */
    boolean storeIfRedacted(Proposal change, ContentDecryptionResult content) {
        return store(
                change, content, new LateReaderPolicy(self, session, now).withheldFrom(change.header(), self.id()));
    }

    /** Works like {@link #storeIfRedacted}, but masks the given entries. */
    boolean store(Proposal change, ContentDecryptionResult content, WithheldEntries withheld) {
        boolean arrivedRedacted = content instanceof ContentDecryptionResult.Redacted;
        Optional<ContentMerkleTree> tree =
                arrivedRedacted || !withheld.isEmpty() ? content.merkleTree() : Optional.empty();
        if (tree.isEmpty()) {
            return false;
        }
        Header header = change.header();
        SectionKeySet keys = keysOf(header);
        RedactedContent redacted =
                tree.get().redact(entry -> withheld.contains(entry.type(), keys.touch(entry.name())));
        if (redacted.entries().size() == redacted.parts().size()) {
            return false;
        }
        byte[] key = keys.contentKey(new RestrictedChangeTable(session).key(change.id()));
        ProposalTable proposals = new ProposalTable(session);
        proposals.reopen(change.id(), SectionKeyContentCipher.encrypt(key, header, redacted.bytes()));
        proposals.setContentState(change.id(), redacted.entries().isEmpty() ? ContentState.CLOSED : ContentState.OPEN);
        new EntryTable(session).replace(change, redacted);
        new MissingContentTable(session).remove(change.id());
        return true;
    }

    /**
     * Returns whether a ciphertext that another late reader has sent may take the place of the signed one. Its entries
     * must match the commitment, and the {@link LateReaderPolicy} must account for each masked entry. The sender
     * therefore cannot hide a current version.
     */
    public boolean accepts(Header header, Bytes ciphertext) {
        if (self.isAddressed(header)
                || !(new ChangeContentDecryptor(self, session).read(header, Optional.of(ciphertext))
                        instanceof ContentDecryptionResult.Redacted redacted)) {
            return false;
        }
        RestrictedChangeTable restricted = new RestrictedChangeTable(session);
        Map<TouchKey, Set<ChangeId>> writers = restricted.writersOf(header.card(), header.contentTouches());
        Set<ChangeId> itself = Set.of(ChangeId.of(header));
        Set<TouchKey> maskable = writers.keySet().stream()
                .filter(key -> !writers.get(key).equals(itself))
                .collect(Collectors.toCollection(HashSet::new));
        maskable.addAll(new LateReaderPolicy(self, session, now).replacedInIdentity(header));
        SectionKeySet keys = keysOf(header);
        List<Optional<Content.Entry>> entries = redacted.tree().entries();
        entries.stream().flatMap(Optional::stream).forEach(entry -> maskable.remove(keys.touch(entry.name())));
        long masked = entries.stream().filter(Optional::isEmpty).count();
        return masked > 0 && masked <= maskable.size();
    }

    private SectionKeySet keysOf(Header header) {
        return new ChangeKeyFinder(self, session).keysOf(header).orElseThrow();
    }
}
