package health.countersign.member.reviewer;

import health.countersign.consortium.keys.SectionKeySet;
import health.countersign.domain.Bytes;
import health.countersign.domain.Event.ProposalSubmitted;
import health.countersign.domain.Header;
import health.countersign.domain.Proposal;
import health.countersign.domain.ReviewFinding;
import health.countersign.domain.Touch;
import health.countersign.domain.TouchKey;
import health.countersign.domain.Wrap;
import health.countersign.member.card.ChangeKeyFinder;
import health.countersign.member.card.MandatoryRefusalReason;
import health.countersign.member.identity.LocalMember;
import health.countersign.store.ErasureTable;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.ledger.RestrictedChangeTable;
import health.countersign.store.ledger.SectionKeyTable;
import health.countersign.store.proposal.ProposalTable;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Imports the keys that a proposal carries for this organization.
 *
 * @param unwrapped the keys that have already been decrypted
 */
record SectionKeyImporter(LocalMember self, SqlSession session, Map<Wrap, Bytes> unwrapped) {

    /**
     * Stores the keys that a change introduces: new keys for its section, and its own key if it is restricted. If the
     * keys are unusable, returns the reasons to refuse the change.
     */
    List<ReviewFinding> importKeys(ProposalSubmitted submitted) {
        List<ReviewFinding> findings = importSectionKeys(submitted);
        return findings.isEmpty() ? importRestrictedKey(submitted) : findings;
    }

    private List<ReviewFinding> importRestrictedKey(ProposalSubmitted submitted) {
        Header header = submitted.proposal().header();
        if (header.audience().isEmpty() || header.isWithheldFrom(self.id())) {
            return List.of();
        }
        Optional<Bytes> key = ownWraps(submitted)
                .filter(wrap -> wrap.purpose() == Wrap.Purpose.RESTRICTED)
                .findFirst()
                .flatMap(this::unwrap)
                .map(Bytes::of);
        key.ifPresent(secret ->
                new RestrictedChangeTable(session).addKey(submitted.proposal().id(), secret));
        return key.isPresent() ? List.of() : List.of(MandatoryRefusalReason.KEY_UNUSABLE.finding());
    }

    private List<ReviewFinding> importSectionKeys(ProposalSubmitted submitted) {
        Header header = submitted.proposal().header();
        if (!header.createsKeys()) {
            return List.of();
        }
        Map<Wrap.Purpose, byte[]> keys = new EnumMap<>(Wrap.Purpose.class);
        ownWraps(submitted)
                .filter(wrap -> wrap.section() == header.section() && wrap.purpose() != Wrap.Purpose.RESTRICTED)
                .forEach(wrap -> unwrap(wrap).ifPresent(key -> keys.put(wrap.purpose(), key)));
        if (keys.size() < Wrap.Purpose.ofSection().size()) {
            return List.of(MandatoryRefusalReason.KEY_UNUSABLE.finding());
        }
        SectionKeySet received =
                new SectionKeySet(Bytes.of(keys.get(Wrap.Purpose.INDEX)), Bytes.of(keys.get(Wrap.Purpose.SECTION)));
        if (!keepsIndex(header, received)) {
            return List.of(MandatoryRefusalReason.KEY_UNUSABLE.finding());
        }
        new SectionKeyTable(session)
                .add(
                        header.card(),
                        header.section(),
                        new SectionKeyTable.SectionKeyRow(submitted.proposal().id(), received));
        return List.of();
    }

    /**
     * Returns whether the change keeps the section's existing index key, which is the secret used to hash entry names.
     * Services detect conflicts between changes by comparing these hashes. A new key would produce different hashes, so
     * conflicts with earlier changes would go undetected.
     */
    private boolean keepsIndex(Header header, SectionKeySet received) {
        if (self.epoch().at(header.consortium()).orElseGet(self::epoch).hasRelationships(header.section())) {
            return followsOpenErasure(header)
                    || new ChangeKeyFinder(self, session)
                            .index(header.card(), header.section()).stream().allMatch(received.index()::equals);
        }
        return followsOpenErasure(header)
                || header.structuralTouch(TouchKey.keys(header.section()))
                        .flatMap(Touch::base)
                        .flatMap(base -> new SectionKeyTable(session).of(header.card(), header.section(), base))
                        .map(before -> before.keys().index().equals(received.index()))
                        .orElse(true);
    }

    /**
     * Returns whether the change depends on an erasure that this organization has not yet seen committed. Only erasures
     * of the change's own section count. This happens when the change's author learns of the commit before this
     * organization does.
     */
    private boolean followsOpenErasure(Header header) {
        return header.requires().stream()
                .flatMap(need -> new ProposalTable(session).find(need).stream())
                .anyMatch(need ->
                        !need.state().isFinal() && need.header().erases().contains(header.section()));
    }

    /**
     * Stores the index keys that this organization receives when it becomes a party of a card. Each section has one
     * index key. The organization needs that key to write to the section, because a change's header lists each modified
     * entry as a hash computed with the key.
     */
    void importIndexKeys(ProposalSubmitted submitted) {
        Proposal proposal = submitted.proposal();
        ownWraps(submitted)
                .filter(wrap -> wrap.section() != proposal.header().section()
                        && !new ErasureTable(session).cover(proposal.header(), wrap.section()))
                .forEach(wrap -> unwrap(wrap)
                        .ifPresent(key -> new SectionKeyTable(session)
                                .addIndex(wrap.card(), wrap.section(), proposal.id(), Bytes.of(key))));
    }

    private Optional<byte[]> unwrap(Wrap wrap) {
        return Optional.ofNullable(unwrapped.get(wrap)).map(Bytes::array).or(() -> self.unwrap(wrap));
    }

    private Stream<Wrap> ownWraps(ProposalSubmitted submitted) {
        return submitted.wraps().stream().filter(wrap -> wrap.reader().equals(self.id()));
    }
}
