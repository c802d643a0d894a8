package health.countersign.app.attack;

import health.countersign.domain.BatchCondition;
import health.countersign.domain.EndorsedChange;
import health.countersign.domain.Proposal;

/** A change is put into a batch of a lane to which its card does not belong, where nobody looks for its bases. */
final class WrongLane extends Attack {

    WrongLane() {
        super(
                "a card on a wrong lane",
                "a draft for another lane holds a change of a card that does not belong there, with a full quorum",
                "every member objects, nobody signs");
    }

    @Override
    Result run(Arena arena) throws Exception {
        Proposal proposal = arena.unseen(arena.forge().garbage());
        EndorsedChange change = arena.forge()
                .approved(proposal, arena.cast().colleague(), arena.cast().insurance());
        int lanes = arena.clients().consortium().document().lanes();
        int wrong = (arena.lane(arena.victim().card()) + 1) % lanes;
        return arena.offer(wrong, change, BatchCondition.LANE);
    }
}
