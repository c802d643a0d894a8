package health.countersign.lab.attack;

import health.countersign.domain.BatchCondition;
import health.countersign.domain.Event.ChangeCommitted;
import health.countersign.domain.Event.ProposalSubmitted;
import health.countersign.platform.log.Topic;
import java.util.List;

/** Replays a committed proposal byte for byte, and offers it in another batch. */
final class ReplayedProposal extends Attack {

    ReplayedProposal() {
        super(
                "a replayed proposal",
                "a committed change is appended to the event log again and put in a new draft batch with"
                        + " its old approvals",
                "every member objects to the draft batch, later changes commit, and the change is"
                        + " committed only once");
    }

    @Override
    Result run(AttackContext context) throws Exception {
        TargetCard victim = context.victim();
        int lane = context.lane(victim.card());
        ProposalSubmitted original = context.await(context.observer()
                .first(
                        ProposalSubmitted.class,
                        submitted -> submitted.proposal().id().equals(victim.observation())));
        context.await(context.log().append(Topic.PROPOSALS, lane, victim.card().value(), List.of(original)));

        Result objected = context.offerDraft(lane, context.observationChange(), BatchCondition.REPEATED);
        if (!context.validChangeCommits()) {
            return Result.succeeded("a valid change was not committed after the replay");
        }
        long times = context.observer()
                .count(ChangeCommitted.class, event -> event.subject().change().equals(victim.observation()));
        return times == 1 ? objected : Result.succeeded("the replayed change was committed %d times".formatted(times));
    }
}
