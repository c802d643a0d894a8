package health.countersign.lab.attack;

import health.countersign.domain.BatchCondition;
import health.countersign.domain.EndorsedChange;
import health.countersign.domain.Proposal;

/** Offers a change in a batch of a lane that its card does not belong to, where its base versions are not tracked. */
final class WrongLane extends Attack {

    WrongLane() {
        super(
                "a change on the wrong lane",
                "a draft batch contains a fully approved change to a card that belongs to a different lane",
                "every member objects to the batch, and none signs it");
    }

    @Override
    Result run(AttackContext context) throws Exception {
        Proposal proposal = context.unseenProposal(context.forger().garbage());
        EndorsedChange change = context.forger()
                .approved(proposal, context.roles().colleague(), context.roles().insurance());
        int lanes = context.clients().consortium().document().lanes();
        int wrong = (context.lane(context.victim().card()) + 1) % lanes;
        return context.offerDraft(wrong, change, BatchCondition.LANE);
    }
}
