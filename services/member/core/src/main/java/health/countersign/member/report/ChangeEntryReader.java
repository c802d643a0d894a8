package health.countersign.member.report;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import health.countersign.domain.ChangeId;
import health.countersign.member.card.ChangeContentDecryptor;
import health.countersign.member.card.ContentDecryptionResult;
import health.countersign.member.identity.LocalMember;
import health.countersign.store.content.Content;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.entry.EntryTable;
import health.countersign.store.proposal.StoredProposal;
import java.util.List;
import java.util.Optional;

/**
 * Reads the FHIR entries of a change, whether it is pending, committed or rejected. It returns only entries that this
 * organization may read.
 */
record ChangeEntryReader(LocalMember self, SqlSession session) {

    private Optional<Content> content(StoredProposal proposal) {
        return new ChangeContentDecryptor(self, session)
                .read(proposal.header(), proposal.ciphertext())
                .opened()
                .map(ContentDecryptionResult.Opened::content);
    }

    /**
     * Returns the entries of a proposal. The plaintext of a refused proposal is not stored, so it is decrypted on
     * demand.
     */
    List<Content.Entry> of(StoredProposal proposal) {
        if (!self.reads(proposal.header().section())) {
            return List.of();
        }
        List<Content.Entry> stored = stored(proposal.change());
        return stored.isEmpty() ? content(proposal).map(Content::entries).orElse(stored) : stored;
    }

    /** Returns the author's reason for a change, if this organization can read it. */
    Optional<String> reason(StoredProposal proposal) {
        return content(proposal).map(Content::reason);
    }

    /**
     * Returns the entries of a change that are stored in plaintext. For a committed change, these are all its entries.
     */
    List<Content.Entry> stored(ChangeId change) {
        return new EntryTable(session)
                .of(change).stream()
                        .map(entry -> new Content.Entry(entry.type(), entry.id(), entry.body()))
                        .toList();
    }

    static ArrayNode list(List<Content.Entry> entries) {
        ArrayNode list = JsonNodeFactory.instance.arrayNode();
        entries.forEach(entry -> list.addObject()
                .put("type", entry.type())
                .put("id", entry.id())
                .putRawValue("resource", CardJsonRenderer.raw(entry.body())));
        return list;
    }
}
