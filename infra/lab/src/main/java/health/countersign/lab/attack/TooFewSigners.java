package health.countersign.lab.attack;

import health.countersign.domain.BatchCondition;
import health.countersign.domain.EndorsedChange;
import health.countersign.domain.Proposal;

/** Offers a batch with a change that no reader of its section has approved. */
final class TooFewSigners extends Attack {

    TooFewSigners() {
        super(
                "a change with too few approvals",
                "a draft batch contains a medical change approved by the billing office and the insurer,"
                        + " but by no clinician",
                "every member objects to the batch, and none signs it");
    }

    @Override
    Result run(AttackContext context) throws Exception {
        Proposal proposal = context.unseenProposal(context.forger().garbage());
        EndorsedChange change = context.forger()
                .approved(proposal, context.roles().billing(), context.roles().insurance());
        return context.offerDraft(context.lane(context.victim().card()), change, BatchCondition.QUORUM);
    }
}
