package health.countersign.member.submit;

import health.countersign.consortium.keys.SectionKeySet;
import health.countersign.domain.Bytes;
import health.countersign.domain.CardId;
import health.countersign.domain.ChangeId;
import health.countersign.domain.Header;
import health.countersign.domain.Touch;
import health.countersign.domain.TouchKey;
import health.countersign.member.card.ChangeKeyFinder;
import health.countersign.member.card.ContentDecryptionResult;
import health.countersign.member.identity.LocalMember;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.entry.EntryTable;
import health.countersign.store.entry.EntryTable.EntryVersion;
import health.countersign.store.ledger.SectionKeyTable;
import health.countersign.store.proposal.ProposalTable;
import health.countersign.store.proposal.StoredProposal;
import health.countersign.store.proposal.TouchVersionTable;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Determines which version of each entry a resubmitted proposal replaces. Normally, it replaces the same versions as
 * its first attempt.
 *
 * <p>The exception is a chain of failed proposals. Suppose that proposal A writes an entry, proposal B updates that
 * entry, and both fail. When both are resubmitted, the new B must replace the version that the new A writes.
 *
 * <p>The result is empty if an unrelated change has modified the same data since the first attempt.
 */
record ResubmissionBaseResolver(LocalMember self, SqlSession session, Header header) {
    /**
     * Returns the base versions for a resubmitted proposal, that is, the versions that it will replace. The map leads
     * from each modified item, such as {@code Type/id}, to the change that last wrote it, if any. Returns empty if an
     * unrelated change has modified one of the items since the proposal was first submitted.
     */
    Optional<Map<String, Optional<ChangeId>>> of(ContentDecryptionResult.Opened opened) {
        Map<String, Optional<ChangeId>> newBases = new HashMap<>();
        Map<TouchKey, Optional<ChangeId>> bases =
                header.touches().stream().collect(Collectors.toMap(Touch::key, Touch::base));
        Optional<SectionKeySet> keys = keys();
        if (keys.isEmpty()) {
            return Optional.of(newBases);
        }
        for (String name : opened.content().names().toList()) {
            Optional<ChangeId> base = bases.getOrDefault(opened.keys().touch(name), Optional.empty());
            Optional<ChangeId> latest = new TouchVersionTable(session)
                    .latest(header.card(), keys.get().touch(name));
            if (!isValidBase(base, latest)) {
                return Optional.empty();
            }
            newBases.put(name, latest);
        }
        return Optional.of(newBases);
    }

    /**
     * Returns the current encryption and index keys of the card section that the proposal writes to. Returns empty if
     * there are no keys, which means that the section is empty.
     */
    private Optional<SectionKeySet> keys() {
        CardId card = header.card();
        if (self.epoch().hasRelationships(header.section())) {
            return new ChangeKeyFinder(self, session).relationshipKeys(card, header.section());
        }
        return new TouchVersionTable(session)
                .latest(card, TouchKey.structural(card, TouchKey.keys(header.section())))
                .flatMap(keyChange -> new SectionKeyTable(session).of(card, header.section(), keyChange))
                .map(SectionKeyTable.SectionKeyRow::keys);
    }

    private boolean isValidBase(Optional<ChangeId> base, Optional<ChangeId> latest) {
        Optional<StoredProposal> expected = base.flatMap(this::successor);
        return latest.equals(expected.map(StoredProposal::change).or(() -> base))
                || expected.filter(StoredProposal::hasFailed)
                        .filter(failed -> isNotSuperseded(failed, latest))
                        .isPresent();
    }

    /** Returns the proposal with the given id or, if it was resubmitted, its latest resubmission. */
    private Optional<StoredProposal> successor(ChangeId base) {
        ProposalTable proposals = new ProposalTable(session);
        Optional<StoredProposal> last = proposals.find(base);
        while (last.flatMap(StoredProposal::replacedBy).isPresent()) {
            last = last.flatMap(StoredProposal::replacedBy).flatMap(proposals::find);
        }
        return last;
    }

    /**
     * Returns whether a rejected or expired proposal is still the most recent attempt to write an entry. A resubmission
     * of that proposal, with the same author and content, does not count as a newer attempt.
     */
    private boolean isNotSuperseded(StoredProposal failed, Optional<ChangeId> latest) {
        return latest.flatMap(new ProposalTable(session)::find)
                .filter(version -> version.ord() > failed.ord() && !isResubmission(failed, version))
                .isEmpty();
    }

    private boolean isResubmission(StoredProposal failed, StoredProposal version) {
        return failed.header().author().equals(version.header().author())
                && bodies(failed).equals(bodies(version));
    }

    private List<Bytes> bodies(StoredProposal proposal) {
        return new EntryTable(session)
                .of(proposal.change()).stream().map(EntryVersion::body).toList();
    }
}
