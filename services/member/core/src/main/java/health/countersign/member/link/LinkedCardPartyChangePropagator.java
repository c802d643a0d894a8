package health.countersign.member.link;

import health.countersign.domain.CardId;
import health.countersign.domain.Handover;
import health.countersign.domain.OrganizationId;
import health.countersign.member.identity.LocalMember;
import health.countersign.member.submit.Submission;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.entry.LinkedCardFinder;
import health.countersign.store.ledger.CardTable;
import health.countersign.store.ledger.CommittedChangeTable;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Applies a handover of one card to the patient's linked cards too. The card's new parties (the organizations that
 * share it) are added to each linked card. The parties that the handover removed are removed from each linked card. All
 * other parties of a linked card stay. Under a sharing term, a linked card gets only the parties that the handover has
 * added.
 */
public record LinkedCardPartyChangePropagator(LocalMember self, SqlSession session) {
    /**
     * Extends a handover to the patient's linked cards. Returns one additional handover for each linked card that needs
     * one. Permissions are checked later, when each handover is signed.
     */
    public List<Submission> of(Submission submission) {
        return submission.handover().stream()
                .flatMap(handover -> new LinkedCardFinder(session)
                        .person(submission.card()).undisputed().stream()
                                .filter(card -> !card.equals(submission.card()))
                                .flatMap(card -> extend(submission, handover, card).stream()))
                .toList();
    }

    private Optional<Submission> extend(Submission submission, Handover handover, CardId card) {
        Set<OrganizationId> next = parties(card);
        Set<OrganizationId> before = parties(submission.card());
        next.removeIf(party -> before.contains(party) && !handover.parties().contains(party));
        handover.parties().stream()
                .filter(party -> self.epoch().sharing().isEmpty() || !before.contains(party))
                .forEach(next::add);
        // A handover that adds nobody shares the history with all parties.
        boolean history = handover.history()
                && (self.epoch().sharing().isEmpty()
                        || before.containsAll(handover.parties())
                        || !parties(card).containsAll(next));
        return next.equals(parties(card)) && !(history && hasPartyWithoutHistory(card))
                ? Optional.empty()
                : Optional.of(Submission.of(
                        card,
                        submission.reason(),
                        submission.entries().get(0),
                        submission.deadline(),
                        Optional.of(new Handover(List.copyOf(next), history))));
    }

    private boolean hasPartyWithoutHistory(CardId card) {
        return new CommittedChangeTable(session)
                .stream(card)
                        .flatMap(change -> change.evidence().header().handover().stream())
                        .reduce((earlier, later) -> later)
                        .filter(last -> !last.history())
                        .isPresent();
    }

    private Set<OrganizationId> parties(CardId card) {
        return new TreeSet<>(
                new CardTable(session).parties(card).map(self.epoch()::members).orElse(List.of()));
    }
}
