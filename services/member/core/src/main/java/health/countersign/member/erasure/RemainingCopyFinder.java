package health.countersign.member.erasure;

import health.countersign.domain.ChangeId;
import health.countersign.domain.EndorsedChange;
import health.countersign.domain.Epoch;
import health.countersign.domain.Header;
import health.countersign.domain.HistoryScope;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.ReviewResponse.Approval;
import health.countersign.domain.ReviewScope;
import health.countersign.member.reviewer.Reviewer;
import java.util.BitSet;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Finds the changes of a card that an organization holds, according to the ledger. The ledger gives two kinds of proof:
 *
 * <ul>
 *   <li>The organization wrote the change, or approved its content.
 *   <li>The organization was given the change, and approved the content of a later change without the remark {@code
 *       history-incomplete}. Reviews do not wait for earlier restricted changes or attachment files, so this proof does
 *       not apply to them.
 * </ul>
 *
 * <p>A card can have more changes than fit into the heap, so each change is represented by its position in the history.
 */
final class RemainingCopyFinder {

    private final Epoch epoch;
    private final Set<ChangeId> withAttachments;
    private final List<Party> parties;
    private final BitSet held = new BitSet();
    private final Map<HistoryScope, BitSet> covered = new EnumMap<>(HistoryScope.class);
    private int position;

    /** An organization, with the changes that it was given and not given, and is not yet proven to hold. */
    private record Party(OrganizationId id, BitSet given, BitSet notGiven) {}

    /** @param withAttachments the changes that have attachment files */
    RemainingCopyFinder(Epoch epoch, List<OrganizationId> parties, Set<ChangeId> withAttachments) {
        this.epoch = epoch;
        this.withAttachments = withAttachments;
        this.parties = parties.stream()
                .map(id -> new Party(id, new BitSet(), new BitSet()))
                .toList();
    }

    /** Adds the card's next committed change, in ledger order. */
    void add(EndorsedChange change) {
        for (HistoryScope scope : HistoryScope.values()) {
            covered.computeIfAbsent(scope, _ -> new BitSet()).set(position, scope.covers(epoch, change.header()));
        }
        parties.forEach(party -> add(change, party));
        position++;
    }

    /** Returns whether a party is proven to hold the content of the change at a zero-based position. */
    boolean isHeld(int index) {
        return held.get(index);
    }

    private void add(EndorsedChange change, Party party) {
        Header header = change.header();
        Optional<Approval> approval = contentApproval(change, party.id());
        if (approval.isPresent() || header.author().equals(party.id())) {
            held.set(position);
        }
        if (approval.filter(RemainingCopyFinder::hadCompleteHistory).isPresent()) {
            held.or(party.given());
            party.given().clear();
        }
        if (isAwaitedByReviews(change, party.id())) {
            (epoch.isParty(header.parties(), party.id()) ? party.given() : party.notGiven()).set(position);
        }
        header.handover()
                .filter(handover -> handover.parties().contains(party.id()))
                .ifPresent(_ -> share(party, HistoryScope.granted(epoch, header, party.id())));
    }

    private void share(Party party, HistoryScope scope) {
        BitSet shared = (BitSet) party.notGiven().clone();
        shared.and(covered.get(scope));
        party.given().or(shared);
        party.notGiven().andNot(shared);
    }

    private boolean isAwaitedByReviews(EndorsedChange change, OrganizationId reviewer) {
        return epoch.document().reads(reviewer, change.header().section())
                && change.header().audience().isEmpty()
                && !withAttachments.contains(change.id());
    }

    private static Optional<Approval> contentApproval(EndorsedChange change, OrganizationId organization) {
        // A person approves an erasure, so that approval does not show whether the organization's copy was complete.
        return change.approvals().stream()
                .filter(approval -> approval.organization().equals(organization)
                        && approval.basis() == ReviewScope.CONTENT
                        && change.header().erasure().isEmpty())
                .findFirst();
    }

    private static boolean hadCompleteHistory(Approval approval) {
        return approval.remarks().stream().noneMatch(remark -> remark.code().equals(Reviewer.HISTORY_INCOMPLETE));
    }
}
