package health.countersign.lab.attack;

import health.countersign.domain.BatchValidityRule;
import health.countersign.domain.EndorsedChange;
import health.countersign.domain.Proposal;

/**
 * A simulated attack that puts a change into a batch on a lane that the change's card does not belong to. Only the
 * card's own lane tracks its versions, so any other lane would miss conflicting changes.
 */
final class WrongLaneAttack extends Attack {

    WrongLaneAttack() {
        super(
                "a change on the wrong lane",
                "a batch offered for signing contains a fully approved change to a card that belongs to"
                        + " a different lane",
                "every member rejects the batch with a signed objection, and none signs the batch");
    }

    @Override
    Result run(AttackToolkit context) throws Exception {
        Proposal proposal = context.unseenProposal(context.forger().garbage());
        EndorsedChange change = context.forger()
                .approved(proposal, context.roles().colleague(), context.roles().insurance());
        int lanes = context.clients().consortium().document().lanes();
        int wrong = (context.lane(context.victim().card()) + 1) % lanes;
        return context.offerDraft(wrong, change, BatchValidityRule.LANE);
    }
}
