package health.countersign.member.report;

import health.countersign.domain.CardId;
import health.countersign.domain.ChangeId;
import health.countersign.domain.Header;
import health.countersign.domain.Parties;
import health.countersign.domain.Section;
import health.countersign.member.access.ResourceAccessPolicy;
import health.countersign.member.identity.LocalMember;
import health.countersign.platform.http.Problems;
import health.countersign.store.ErasureTable;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.erased.ErasedCopyTable;
import health.countersign.store.ledger.CommittedChange;
import health.countersign.store.ledger.CommittedChangeTable;
import health.countersign.store.ledger.LockedCardFinder;
import health.countersign.store.ledger.RestrictedChangeTable;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;

/**
 * The state of a card at which a {@link CardDocument} was opened. Later changes are left out of the document. If one of
 * them changes what the caller may read, the document can no longer be completed.
 */
final class CardReadPoint {
    private final LocalMember self;
    private final CardId card;
    private final long seq;
    private final AccessState state;
    private Optional<CommittedChange> lastChecked;

    /** The conditions of access that can change without a new Consent or restricted entry. */
    private record AccessState(
            Optional<Parties> parties,
            Optional<LockedCardFinder.Cause> lock,
            List<ErasureTable.LatestErasure> erasures,
            boolean isCopyErased) {}

    CardReadPoint(LocalMember self, ResourceAccessPolicy access, CardId card) {
        this.self = self;
        this.card = card;
        this.lastChecked = new CommittedChangeTable(access.session()).latest(card);
        this.seq = lastChecked.map(change -> change.position().seq()).orElse(-1L);
        this.state = stateOf(access);
    }

    CardId card() {
        return card;
    }

    /** Returns the position in the card's lane of the last transaction that the document includes. */
    long seq() {
        return seq;
    }

    /** Throws a 503 problem if the caller may no longer read exactly what it could when the document was opened. */
    void requireSameAccess(ResourceAccessPolicy access) {
        boolean isChanged = !stateOf(access).equals(state);
        Iterator<CommittedChange> later = new CommittedChangeTable(access.session())
                .streamAfter(card, lastChecked)
                .iterator();
        while (!isChanged && later.hasNext()) {
            lastChecked = Optional.of(later.next());
            isChanged =
                    changesAccess(access.session(), lastChecked.get().evidence().header());
        }
        if (isChanged) {
            throw Problems.unavailable("The access to the card changed while it was being sent. Read it again.");
        }
    }

    /** Returns whether a change writes a Consent, or adds a restriction to an entry or lifts one. */
    private boolean changesAccess(SqlSession session, Header header) {
        List<ChangeId> replaced = header.contentTouches().stream()
                .flatMap(touch -> touch.base().stream())
                .toList();
        return header.section() == Section.CONSENT
                || (!replaced.isEmpty()
                        && (header.audience().isPresent()
                                || !Collections.disjoint(new RestrictedChangeTable(session).of(card), replaced)));
    }

    private AccessState stateOf(ResourceAccessPolicy access) {
        SqlSession session = access.session();
        return new AccessState(
                self.visibleParties(session, card),
                access.lock(card),
                new ErasureTable(session).of(card),
                new ErasedCopyTable(session).isErased(card));
    }
}
