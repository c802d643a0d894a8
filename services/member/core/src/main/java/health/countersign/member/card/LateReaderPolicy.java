package health.countersign.member.card;

import health.countersign.domain.ChangeId;
import health.countersign.domain.Header;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Proposal;
import health.countersign.domain.Section;
import health.countersign.domain.Touch;
import health.countersign.domain.TouchKey;
import health.countersign.member.identity.LocalMember;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.ledger.CommittedChangeTable;
import health.countersign.store.ledger.RestrictedChangeTable;
import health.countersign.store.proposal.TouchVersionTable;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Decides which entries of a committed change are withheld from a <em>late reader</em>: an organization that the change
 * does not name, and that gets it with the card's history. A late reader gets no version of an entry whose current
 * version is restricted, unless it may read that current version.
 *
 * <p>A Location cannot be restricted, so a label on its only users empties it instead. On a card with restricted
 * entries, a late reader therefore gets only the current version of each Location.
 */
record LateReaderPolicy(LocalMember self, SqlSession session, Instant now) {
    /**
     * The entries of one change that are withheld from an organization.
     *
     * @param restricted the touch keys of the entries whose current version is restricted
     * @param replaced the touch keys of the replaced versions that are withheld if they are Locations
     */
    record WithheldEntries(Set<TouchKey> restricted, Set<TouchKey> replaced) {
        boolean isEmpty() {
            return restricted.isEmpty() && replaced.isEmpty();
        }

        boolean contains(String type, TouchKey key) {
            return restricted.contains(key) || (type.equals("Location") && replaced.contains(key));
        }
    }

    /** Returns whether the header of a change names an organization neither as a party nor as a reader. */
    private boolean isLateReader(Header header, OrganizationId organization) {
        return !self.epoch().isParty(header.parties(), organization)
                && !header.readers().contains(organization);
    }

    /** Returns the entries of a change that an organization must not get. */
    WithheldEntries withheldFrom(Header header, OrganizationId organization) {
        return isLateReader(header, organization)
                ? new WithheldEntries(restricted(header, organization), replacedInIdentity(header))
                : new WithheldEntries(Set.of(), Set.of());
    }

    /** Returns the items of an identity change that have a later version, if the card has restricted entries. */
    Set<TouchKey> replacedInIdentity(Header header) {
        if (header.section() != Section.IDENTITY
                || !new RestrictedChangeTable(session).hasChanges(header.card(), Section.MEDICAL)) {
            return Set.of();
        }
        ChangeId change = ChangeId.of(header);
        return new TouchVersionTable(session)
                        .current(
                                header.card(),
                                header.contentTouches().stream().map(Touch::key).toList())
                        .entrySet()
                        .stream()
                        .filter(current -> !current.getValue().equals(change))
                        .map(Map.Entry::getKey)
                        .collect(Collectors.toSet());
    }

    private Set<TouchKey> restricted(Header header, OrganizationId organization) {
        Map<TouchKey, Set<ChangeId>> restricted =
                new RestrictedChangeTable(session).writersOf(header.card(), header.contentTouches());
        if (restricted.isEmpty()) {
            return Set.of();
        }
        Map<ChangeId, Boolean> withheld = new HashMap<>();
        return new TouchVersionTable(session)
                .current(header.card(), List.copyOf(restricted.keySet())).entrySet().stream()
                        .filter(current -> restricted.get(current.getKey()).contains(current.getValue()))
                        .filter(current -> withheld.computeIfAbsent(
                                current.getValue(), change -> isWithheld(change, organization)))
                        .map(Map.Entry::getKey)
                        .collect(Collectors.toSet());
    }

    private boolean isWithheld(ChangeId restricted, OrganizationId organization) {
        Proposal change = new CommittedChangeTable(session)
                .find(restricted)
                .orElseThrow()
                .evidence()
                .proposal();
        return !change.header().isPayerRestricted()
                && !new RestrictedEntryAccess(self, session).mayRead(change, organization, now);
    }
}
