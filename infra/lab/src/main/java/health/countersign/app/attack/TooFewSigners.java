package health.countersign.app.attack;

import health.countersign.domain.BatchCondition;
import health.countersign.domain.EndorsedChange;
import health.countersign.domain.Proposal;

/** A change that nobody approved who reads it is put into a batch. */
final class TooFewSigners extends Attack {

    TooFewSigners() {
        super(
                "a change signed by too few",
                "a draft in the log holds a medical change that billing office and insurer approved, and no clinician",
                "every member objects, nobody signs");
    }

    @Override
    Result run(Arena arena) throws Exception {
        Proposal proposal = arena.unseen(arena.forge().garbage());
        EndorsedChange change = arena.forge()
                .approved(proposal, arena.cast().billing(), arena.cast().insurance());
        return arena.offer(arena.lane(arena.victim().card()), change, BatchCondition.QUORUM);
    }
}
