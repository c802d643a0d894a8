package health.countersign.member.card;

import health.countersign.consortium.keys.SectionKeySet;
import health.countersign.domain.Bytes;
import health.countersign.domain.CardId;
import health.countersign.domain.Header;
import health.countersign.domain.Relationship;
import health.countersign.domain.Section;
import health.countersign.domain.Sha256;
import health.countersign.domain.TouchKey;
import health.countersign.member.identity.LocalMember;
import health.countersign.store.ErasureTable;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.ledger.SectionKeyTable;
import health.countersign.store.proposal.TouchVersionTable;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Finds the keys of a change and the index key of a section.
 *
 * <p>A change with a {@link Relationship} uses no section key, because a former party must be able to write it. The
 * index key takes that key's place. If the section has no index key from before the feature, it is derived from that of
 * the identity section, which every current and former party holds.
 */
public record ChangeKeyFinder(LocalMember self, SqlSession session) {
    /** Returns the keys with which a change is encrypted, apart from its own key if it is restricted. */
    public Optional<SectionKeySet> keysOf(Header header) {
        if (header.relationship().isPresent()) {
            return relationshipKeys(header.card(), header.section())
                    .filter(keys -> keys.sectionKeyId().equals(header.content().key()));
        }
        return new SectionKeyTable(session)
                .find(header.card(), header.section(), header.content().key())
                .map(SectionKeyTable.SectionKeyRow::keys);
    }

    /** Returns the keys for the changes with a relationship, or empty if this organization has not received them. */
    public Optional<SectionKeySet> relationshipKeys(CardId card, Section section) {
        return index(card, section).map(index -> new SectionKeySet(index, index));
    }

    /** Returns the secret for hashing the names of a section's entries. */
    public Optional<Bytes> index(CardId card, Section section) {
        return new SectionKeyTable(session)
                .index(card, section)
                .or(() -> self.epoch().hasRelationships(section) && !hasOlderIndex(card, section)
                        ? derivedIndex(card, section)
                        : Optional.empty());
    }

    private boolean hasOlderIndex(CardId card, Section section) {
        return new PeerHistoryAccessPolicy(self, session, card)
                .keyChanges(section).stream()
                        .flatMap(change -> self.epoch().at(change.header().consortium()).stream())
                        .anyMatch(epoch -> !epoch.hasRelationships(section));
    }

    private Optional<Bytes> derivedIndex(CardId card, Section section) {
        String erasure = new ErasureTable(session)
                .of(card).stream()
                        .filter(latest -> latest.section() == section)
                        .map(latest -> latest.change().hex())
                        .collect(Collectors.joining());
        byte[] label = ("index|" + section.wire() + "|" + erasure).getBytes(StandardCharsets.UTF_8);
        return identityIndex(card).map(identity -> Bytes.of(Sha256.hmac(identity.array(), label)));
    }

    /** A claim can be proposed before the change that opens its card is committed. */
    private Optional<Bytes> identityIndex(CardId card) {
        SectionKeyTable keys = new SectionKeyTable(session);
        return keys.index(card, Section.IDENTITY)
                .or(() -> new TouchVersionTable(session)
                        .latest(card, TouchKey.structural(card, TouchKey.keys(Section.IDENTITY)))
                        .flatMap(change -> keys.of(card, Section.IDENTITY, change))
                        .map(row -> row.keys().index()));
    }
}
