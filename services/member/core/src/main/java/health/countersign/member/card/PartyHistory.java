package health.countersign.member.card;

import health.countersign.domain.CardId;
import health.countersign.domain.Epoch;
import health.countersign.domain.Header;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.TouchKey;
import health.countersign.member.identity.LocalMember;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.ledger.CommittedChange;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** The committed changes that have added parties to a card or removed them, starting with its opening. */
public final class PartyHistory {
    private final List<Step> steps;

    /**
     * The opening of the card, or a handover.
     *
     * @param height the ledger's block that holds the change
     * @param cause empty if a person has decided
     */
    public record Step(
            long height,
            OrganizationId author,
            Set<OrganizationId> added,
            Set<OrganizationId> removed,
            Optional<HandoverCause> cause) {
        public boolean is(HandoverCause.Kind kind) {
            return cause.filter(stated -> stated.kind() == kind).isPresent();
        }
    }

    public PartyHistory(LocalMember self, SqlSession session, CardId card) {
        this.steps = new PeerHistoryAccessPolicy(self, session, card)
                .versions(TouchKey.CARD).stream()
                        .map(change -> step(self.epoch(), session, change))
                        .toList();
    }

    private static Step step(Epoch epoch, SqlSession session, CommittedChange change) {
        Header header = change.evidence().header();
        List<OrganizationId> before = header.opensCard() ? List.of() : epoch.members(header.parties());
        List<OrganizationId> after = epoch.members(header.newParties().orElse(header.parties()));
        return new Step(
                change.position().height(),
                header.author(),
                without(after, before),
                without(before, after),
                header.handover()
                        .flatMap(_ ->
                                HandoverCause.read(session, change.evidence().id())));
    }

    private static Set<OrganizationId> without(List<OrganizationId> members, List<OrganizationId> others) {
        return members.stream().filter(member -> !others.contains(member)).collect(Collectors.toUnmodifiableSet());
    }

    /** Returns the last step that has added or removed a member. An exclusion only interrupts that step's effect. */
    public Optional<Step> lastStepOf(OrganizationId member) {
        return steps.stream()
                .filter(step -> !step.is(HandoverCause.Kind.RESTRICTION))
                .filter(step -> step.added().contains(member) || step.removed().contains(member))
                .findFirst();
    }

    /** Returns the height of the card's opening, or 0 if the card is not on the ledger. */
    public long openingHeight() {
        return steps.isEmpty() ? 0 : steps.getLast().height();
    }
}
