package health.countersign.member.erasure;

import health.countersign.domain.ChangeId;
import health.countersign.domain.EndorsedChange;
import health.countersign.domain.Epoch;
import health.countersign.domain.Header;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.ReviewResponse.Approval;
import health.countersign.domain.ReviewScope;
import health.countersign.member.reviewer.Reviewer;
import health.countersign.store.ledger.HistoryGrantTable;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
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
 * @param history the card's committed changes, in ledger order
 * @param withAttachments the changes that have attachment files
 */
record RemainingCopyFinder(Epoch epoch, List<EndorsedChange> history, Set<ChangeId> withAttachments) {

    /** Returns the changes whose content the organization is proven to hold. */
    Set<ChangeId> heldBy(OrganizationId organization) {
        Set<ChangeId> held = new HashSet<>();
        List<EndorsedChange> given = new ArrayList<>();
        List<EndorsedChange> notGiven = new ArrayList<>();
        for (EndorsedChange change : history) {
            Header header = change.header();
            Optional<Approval> approval = contentApproval(change, organization);
            if (approval.isPresent() || header.author().equals(organization)) {
                held.add(change.id());
            }
            if (approval.filter(RemainingCopyFinder::hadCompleteHistory).isPresent()) {
                given.forEach(earlier -> held.add(earlier.id()));
                given.clear();
            }
            if (isAwaitedByReviews(change, organization)) {
                (epoch.isParty(header.parties(), organization) ? given : notGiven).add(change);
            }
            header.handover()
                    .filter(handover -> handover.parties().contains(organization))
                    .ifPresent(handover -> share(notGiven, given, handover.history()));
        }
        return held;
    }

    private static void share(List<EndorsedChange> notGiven, List<EndorsedChange> given, boolean withHistory) {
        List<EndorsedChange> earlier = List.copyOf(notGiven);
        notGiven.clear();
        for (EndorsedChange change : earlier) {
            boolean shared = withHistory
                    || HistoryGrantTable.isAlwaysShared(change.header().section());
            (shared ? given : notGiven).add(change);
        }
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
