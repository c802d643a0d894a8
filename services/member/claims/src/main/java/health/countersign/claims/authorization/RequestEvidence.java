package health.countersign.claims.authorization;

import health.countersign.domain.Digest;
import health.countersign.member.access.AuthoredEntry;
import health.countersign.member.card.EvidenceEntryCodec;
import health.countersign.store.content.AttachmentReference;
import java.util.Optional;

/**
 * The stored request Bundle of a prior authorization. {@link RequestEvidenceService#read} returns its bytes.
 *
 * @param entry the entry that contains the Bundle, or refers to its file
 */
public record RequestEvidence(AuthoredEntry entry) {
    /** Returns the SHA-256 hash of the Bundle, without reading its file. */
    public Digest digest() {
        return file().map(AttachmentReference::plain).orElseGet(() -> Digest.of(inlineBytes()));
    }

    Optional<AttachmentReference> file() {
        return EvidenceEntryCodec.decodeFile(entry.body());
    }

    byte[] inlineBytes() {
        return EvidenceEntryCodec.decodeInline(entry.body()).orElseThrow().array();
    }
}
