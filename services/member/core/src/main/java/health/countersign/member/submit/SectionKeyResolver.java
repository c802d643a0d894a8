package health.countersign.member.submit;

import health.countersign.consortium.keys.KeyWrapper;
import health.countersign.consortium.keys.NewSectionKeys;
import health.countersign.consortium.keys.SectionKeySet;
import health.countersign.domain.Bytes;
import health.countersign.domain.CardId;
import health.countersign.domain.ChangeId;
import health.countersign.domain.Epoch;
import health.countersign.domain.Handover;
import health.countersign.domain.Header;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Parties;
import health.countersign.domain.Section;
import health.countersign.domain.TouchKey;
import health.countersign.domain.Wrap;
import health.countersign.member.card.ChangeKeyFinder;
import health.countersign.member.identity.LocalMember;
import health.countersign.store.ErasureTable;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.ledger.CommittedChangeTable;
import health.countersign.store.ledger.HistoryGrantTable;
import health.countersign.store.ledger.SectionKeyTable;
import health.countersign.store.proposal.ProposalState;
import health.countersign.store.proposal.ProposalTable;
import health.countersign.store.proposal.StoredProposal;
import health.countersign.store.proposal.TouchVersionTable;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Selects or generates the keys that encrypt a change. A section gets a new key when:
 *
 * <ul>
 *   <li>the set of organizations that can read the section changes,
 *   <li>one of those organizations rotates its keys,
 *   <li>the section's data is erased, or
 *   <li>an organization that was given the section's key loses access.
 * </ul>
 *
 * <p>As a result, a former member or an attacker with a stolen key cannot read changes that are written after the key
 * is replaced. Likewise, a new reader cannot read changes that were written before.
 */
record SectionKeyResolver(LocalMember self, SqlSession session, Epoch epoch, KeyWrapper wrapper, CardId card) {

    /**
     * The keys with which a change is encrypted.
     *
     * @param wraps if the change introduces new keys, those keys encrypted for each reader; empty if it uses existing
     *     keys. They are not signed yet.
     * @param latest the change that last introduced keys for the section
     */
    record ResolvedKeys(SectionKeySet keys, List<Wrap> wraps, Optional<ChangeId> latest) {
        boolean isFresh() {
            return !wraps.isEmpty();
        }
    }

    /**
     * Returns the keys with which to encrypt a change to a section, and generates new keys if necessary.
     *
     * @param readers the organizations, other than the parties, that can read the card with the patient's consent
     * @throws DependencyPendingException if this organization has not received the section's existing keys yet
     */
    ResolvedKeys resolve(Submission submission, Parties parties, List<OrganizationId> readers) {
        Section section = submission.section();
        // The pending changes of a card that needs a rescue cannot be committed before it.
        boolean isRescue = submission.substitute().isPresent();
        Parties addressees = epoch.withReaders(parties, readers);
        Optional<ChangeId> latest = new TouchVersionTable(session)
                .latest(
                        card,
                        TouchKey.structural(card, TouchKey.keys(section)),
                        open -> !isRescue && mayIntroduceKeys(open, section, parties) && !dependsOnFailed(open));
        Optional<SectionKeySet> keys = latest.flatMap(change -> new SectionKeyTable(session).of(card, section, change))
                .map(SectionKeyTable.SectionKeyRow::keys);
        Optional<ChangeId> usable = latest.filter(change -> !new ErasureTable(session).cover(header(change)));
        if (usable.isPresent() && matchesReaders(usable.get(), section, addressees)) {
            return new ResolvedKeys(keys.orElseThrow(DependencyPendingException::card), List.of(), latest);
        }
        Optional<Bytes> index = usable.map(started -> keys.map(SectionKeySet::index)
                        .or(() -> new SectionKeyTable(session).index(card, section))
                        .orElseThrow(DependencyPendingException::card))
                .or(() -> epoch.hasRelationships(section)
                        ? Optional.of(ofRelationship(section).keys().index())
                        : Optional.empty());
        NewSectionKeys fresh = NewSectionKeys.generate(epoch, card, section, addressees, wrapper, index);
        return new ResolvedKeys(fresh.keys(), fresh.unsignedWraps(), latest);
    }

    /**
     * Returns the keys for a change with a relationship, which never introduces any.
     *
     * @throws DependencyPendingException if this organization has not received the card's keys yet
     */
    ResolvedKeys ofRelationship(Section section) {
        return new ResolvedKeys(
                new ChangeKeyFinder(self, session)
                        .relationshipKeys(card, section)
                        .orElseThrow(DependencyPendingException::card),
                List.of(),
                Optional.empty());
    }

    /**
     * Returns whether it is safe to encrypt a new change with the section keys that a pending proposal ({@code open})
     * introduces. That proposal's author knows the keys, and could decrypt the new change. The author must therefore be
     * a party of the card with write access to the section. Without this check, an outsider could propose keys in order
     * to read later changes.
     */
    private boolean mayIntroduceKeys(ChangeId open, Section section, Parties parties) {
        return new ProposalTable(session)
                .find(open)
                .map(StoredProposal::header)
                .filter(header -> header.parties().equals(parties)
                        && epoch.isParty(parties, header.author())
                        && epoch.mayWrite(header.author(), card, section)
                        && epoch.at(header.consortium()).isPresent()
                        && !epoch.invalidates(header))
                .isPresent();
    }

    /**
     * Returns whether the keys that {@code keyChange} introduced were given to all current readers of the section and
     * to nobody else.
     */
    private boolean matchesReaders(ChangeId keyChange, Section section, Parties addressees) {
        if (epoch.usesOriginalProtocol()) {
            return true;
        }
        Header header = header(keyChange);
        Epoch keyEpoch = epoch.at(header.consortium()).orElseThrow(DependencyPendingException::card);
        // A key from before relationships also opens claims, so it cannot be shared for the sake of later Coverages.
        return keyEpoch.hasRelationships(section) == epoch.hasRelationships(section)
                && keyEpoch.audience(section, keyEpoch.addressees(header)).equals(epoch.audience(section, addressees))
                && epoch.members(addressees)
                        .containsAll(new CommittedChangeTable(session)
                                .find(keyChange)
                                .map(committed -> new HistoryGrantTable(session).of(epoch, committed))
                                .orElse(Set.of()));
    }

    private Header header(ChangeId change) {
        return new ProposalTable(session)
                .find(change)
                .map(StoredProposal::header)
                .or(() -> new CommittedChangeTable(session)
                        .find(change)
                        .map(committed -> committed.evidence().header()))
                .orElseThrow(DependencyPendingException::card);
    }

    /**
     * Encrypts the card's index keys for its new parties. The index key of the identity section is left out. An index
     * key is a section's secret for hashing the names of the entries that a change modifies.
     */
    List<Wrap> indexKeys(Parties before, Handover handover) {
        List<Wrap> wraps = new ArrayList<>();
        for (Section section : EnumSet.complementOf(EnumSet.of(Section.IDENTITY))) {
            new SectionKeyTable(session)
                    .index(card, section)
                    .ifPresent(index -> epoch.readers(section, Parties.of(handover.parties())).stream()
                            .filter(reader -> !epoch.isParty(before, reader))
                            .map(reader -> epoch.document().organization(reader).orElseThrow())
                            .forEach(reader ->
                                    wraps.add(wrapper.encrypt(card, section, index, Wrap.Purpose.INDEX, reader))));
        }
        return wraps;
    }

    /**
     * Returns whether the pending proposal {@code open} depends, directly or transitively, on a rejected or expired
     * proposal. If so, {@code open} can never be committed, and its new keys must not be used.
     */
    private boolean dependsOnFailed(ChangeId open) {
        ProposalTable proposals = new ProposalTable(session);
        Set<ChangeId> seen = new HashSet<>();
        Deque<ChangeId> needs = new ArrayDeque<>(header(open).dependencies());
        while (!needs.isEmpty()) {
            ChangeId need = needs.remove();
            if (seen.add(need)
                    && proposals
                            .state(need)
                            .filter(state -> state != ProposalState.COMMITTED)
                            .isPresent()) {
                StoredProposal stored = proposals.find(need).orElseThrow();
                if (stored.hasFailed()) {
                    return true;
                }
                needs.addAll(stored.header().dependencies());
            }
        }
        return false;
    }
}
