package health.countersign.member.card;

import health.countersign.domain.ChangeId;
import health.countersign.domain.Header;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Proposal;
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
 */
public record LateReaderPolicy(LocalMember self, SqlSession session, Instant now) {
    /** Returns whether the header of a change names an organization neither as a party nor as a reader. */
    public boolean isLateReader(Header header, OrganizationId organization) {
        return !self.epoch().isParty(header.parties(), organization)
                && !header.readers().contains(organization);
    }

    /** Returns the touch keys of a change's entries that an organization must not get. */
    public Set<TouchKey> withheldFrom(Header header, OrganizationId organization) {
        if (!isLateReader(header, organization)) {
            return Set.of();
        }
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
