package health.countersign.app.attack;

import health.countersign.app.client.Outcomes.Outcome;
import health.countersign.domain.Bytes;
import health.countersign.domain.Event;
import health.countersign.domain.Event.ApprovalGiven;
import health.countersign.domain.Event.ProposalSubmitted;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Proposal;
import health.countersign.platform.log.Topic;
import java.util.List;

/** The author of a change that nobody can read approves it in its colleagues' names. */
final class ForgedApproval extends Attack {

    ForgedApproval() {
        super(
                "a forged approval",
                "the author of an unreadable change approves it in the names of other members, with its own key",
                "the forged approvals do not count, the refusals of those who read it do: rejected");
    }

    @Override
    Result run(Arena arena) throws Exception {
        Victim victim = arena.victim();
        Forge forge = arena.forge();
        OrganizationId author = arena.cast().author();

        Bytes garbage = forge.garbage();
        Proposal proposal = arena.unseen(garbage);
        int lane = arena.lane(victim.card());
        String card = victim.card().value();
        List<Event> forged = arena.cast().medical().stream()
                .filter(colleague -> !colleague.equals(author))
                .<Event>map(colleague -> new ApprovalGiven(forge.approval(proposal, colleague, author)))
                .toList();
        arena.await(arena.log().append(Topic.ANSWERS, lane, card, forged));
        arena.await(arena.log()
                .append(Topic.PROPOSALS, lane, card, List.of(new ProposalSubmitted(proposal, garbage, List.of()))));
        Outcome outcome =
                arena.await(arena.clients().outcomes().of(proposal.id().hex()));
        String seen = "%s: %s (%s)"
                .formatted(
                        outcome.step(),
                        outcome.code(),
                        String.join(
                                "; ",
                                arena.clients()
                                        .outcomes()
                                        .refusals(proposal.id().hex())));
        return new Result(!outcome.isCommitted(), seen);
    }
}
