package health.countersign.claims.check;

import health.countersign.domain.CardId;
import health.countersign.domain.Epoch;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Parties;
import health.countersign.domain.Section;
import health.countersign.member.billing.SettlementPolicy;
import health.countersign.member.card.CardRestrictions;
import health.countersign.member.identity.LocalMember;
import health.countersign.platform.http.ProblemException;
import health.countersign.platform.http.Problems;
import health.countersign.store.check.AssignmentTarget;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.entry.ResourceRepository;
import health.countersign.store.ledger.CardTable;
import java.time.Instant;
import java.util.Optional;

/**
 * Checks that the posting of a line could be written or canceled. The check's card changes first, so it must not change
 * if the patient's card cannot follow.
 */
record PostingGuard(LocalMember self, SqlSession session, Instant now) {
    /**
     * Throws a {@link ProblemException} unless an organization can write a payment for the target's claim.
     *
     * @param advice the last sentence of the error
     */
    void require(OrganizationId author, AssignmentTarget target, String advice) {
        Optional<Parties> known = target.card().flatMap(new CardTable(session)::parties);
        // In a relationship, a former party can record a payment, also on a paused card.
        if (known.isEmpty() || self.epoch().hasRelationships(Section.BILLING)) {
            return;
        }
        Epoch epoch = self.epoch();
        Parties parties = known.get();
        if (!epoch.members(parties).contains(author)) {
            throw Problems.forbidden(author + " is no longer a party of the claim's card. " + advice);
        }
        if (!epoch.canApprove(Section.BILLING, parties, author)) {
            throw new ProblemException(
                    422,
                    "policy-unsatisfiable",
                    "Approval policy cannot be satisfied",
                    "The parties of the claim's card cannot countersign a payment by " + author + ". " + advice);
        }
        if (isBlockedByPause(author, target, parties)) {
            throw new ProblemException(
                    409,
                    "sharing-paused",
                    "Sharing is paused",
                    "The patient has restricted sharing, and " + author + " cannot settle this claim. " + advice);
        }
    }

    private boolean isBlockedByPause(OrganizationId author, AssignmentTarget target, Parties parties) {
        CardId card = target.card().orElseThrow();
        Epoch epoch = self.epoch();
        return CardRestrictions.committed(session, card, now).pauseIndefinitely(epoch, parties)
                && new ResourceRepository(session)
                        .onCard(card, Optional.of("Claim"), target.claim())
                        .filter(claim ->
                                !new SettlementPolicy(self, epoch, session, card).canSettle(author, claim, parties))
                        .isPresent();
    }
}
