package health.countersign.validator.lane;

import static health.countersign.validator.MemberSigningFixture.BILLING;
import static health.countersign.validator.MemberSigningFixture.CLINIC;
import static health.countersign.validator.MemberSigningFixture.INSURER;
import static health.countersign.validator.MemberSigningFixture.NORTH;
import static health.countersign.validator.MemberSigningFixture.SOUTH;
import static health.countersign.validator.MemberSigningFixture.touch;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import health.countersign.domain.BatchValidityCondition;
import health.countersign.domain.Bytes;
import health.countersign.domain.CardId;
import health.countersign.domain.ChangeId;
import health.countersign.domain.ChangeRef;
import health.countersign.domain.Event.ApprovalGiven;
import health.countersign.domain.Event.BatchDrafted;
import health.countersign.domain.Event.ProposalEndorsed;
import health.countersign.domain.Event.ProposalExpired;
import health.countersign.domain.Event.ProposalRejected;
import health.countersign.domain.Event.ProposalSubmitted;
import health.countersign.domain.Event.Ticked;
import health.countersign.domain.Proposal;
import health.countersign.domain.Rejection;
import health.countersign.domain.ReviewResponse.Approval;
import health.countersign.domain.Section;
import health.countersign.domain.Touch;
import health.countersign.validator.MemberSigningFixture;
import java.util.List;
import org.junit.jupiter.api.Test;

class LaneStateMachineTest {
    private final LaneFixture lane = new LaneFixture();

    @Test
    void aQuorumEndorsesAndABatchCarriesEveryAnswer() {
        Proposal opening = lane.submitOpening();
        lane.approve(opening, SOUTH);
        assertThat(lane.published).isEmpty();

        lane.approve(opening, INSURER);
        lane.refuse(opening, BILLING);
        BatchDrafted drafted = lane.drafted();

        assertThat(lane.published(ProposalEndorsed.class))
                .containsExactly(new ProposalEndorsed(
                        ChangeRef.of(opening),
                        List.of(SOUTH, INSURER).stream().sorted().toList()));
        assertThat(lane.members.batch(drafted).changes().get(0).approvals()).hasSize(2);
        assertThat(lane.members.batch(drafted).changes().get(0).refusals()).hasSize(1);
    }

    @Test
    void answersThatComeBeforeTheirProposalAreKept() {
        Proposal opening = lane.members.opening(lane.card, LaneFixture.LATER);
        lane.endorse(opening);

        lane.reopen();
        lane.submit(opening);

        assertThat(lane.published(ProposalEndorsed.class)).hasSize(1);
        assertThat(lane.machine.waiting()).isOne();
    }

    /**
     * Checks that a pending change that can never get enough approvals does not block the lane. The current release
     * rejects such a change on arrival, but an earlier release may have stored it as pending.
     */
    @Test
    void anOpenChangeThatItsPartiesCannotEndorseIsRejectedWithTheNextAnswer() {
        Proposal opening = lane.members.opening(lane.card, LaneFixture.LATER);
        Proposal unendorsable = lane.members.withParties(List.of(NORTH, INSURER), opening);
        new ChangeStateStore(lane.table, lane.ledgerLane).add(PendingChange.of(unendorsable));
        lane.reopen();

        lane.approve(unendorsable, INSURER);

        assertThat(lane.published)
                .containsExactly(LaneFixture.rejected(
                        unendorsable, new Rejection.Unsealable(BatchValidityCondition.QUORUM, List.of())));
    }

    @Test
    void proposalThatIsStoredUnderAnotherIdIsReported() {
        Proposal opening = lane.members.opening(lane.card, LaneFixture.LATER);
        ChangeId other =
                lane.members.withParties(List.of(NORTH, INSURER), opening).id();
        ChangeStateStore changes = new ChangeStateStore(lane.table, lane.ledgerLane);
        changes.add(PendingChange.of(opening));
        lane.table.put(
                "proposal|" + other, lane.table.get("proposal|" + opening.id()).orElseThrow());

        assertThatIllegalStateException()
                .isThrownBy(() -> changes.proposal(other))
                .withMessageContaining(other.toString());
    }

    @Test
    void refusalsThatBreakTheQuorumAreFinal() {
        Proposal opening = lane.submitOpening();

        lane.refuse(opening, SOUTH, CLINIC);
        lane.endorse(opening);

        assertThat(lane.published)
                .containsOnly(LaneFixture.rejected(opening, new Rejection.Refused(List.of(CLINIC, SOUTH))));
    }

    @Test
    void authorCanWithdrawBeforeQuorum() {
        Proposal opening = lane.submitOpening();
        lane.approve(opening, SOUTH);

        lane.refuse(opening, NORTH);
        lane.approve(opening, INSURER);

        assertThat(lane.published)
                .containsExactly(LaneFixture.rejected(opening, new Rejection.Refused(List.of(NORTH))));
    }

    @Test
    void aWithdrawalMayComeBeforeItsProposal() {
        Proposal opening = lane.members.opening(lane.card, LaneFixture.LATER);
        lane.refuse(opening, NORTH);

        lane.submit(opening);

        assertThat(lane.published)
                .containsExactly(LaneFixture.rejected(opening, new Rejection.Refused(List.of(NORTH))));
    }

    @Test
    void endorsedChangeCannotBeWithdrawn() {
        Proposal opening = lane.endorse(lane.submitOpening());

        lane.refuse(opening, NORTH);

        assertThat(lane.changes(lane.drafted())).containsExactly(opening.id());
        assertThat(lane.published(ProposalRejected.class)).isEmpty();
    }

    @Test
    void tickExpiresProposalAndLateResponseIsIgnored() {
        Proposal opening = lane.submit(lane.members.opening(lane.card, LaneFixture.START.plusSeconds(10)));
        lane.approve(opening, SOUTH);

        lane.process(new Ticked(0), new EventTimeAndPosition(LaneFixture.START.plusSeconds(10), 50));
        assertThat(lane.published).isEmpty();
        lane.process(new Ticked(0), new EventTimeAndPosition(LaneFixture.START.plusSeconds(11), 51));
        lane.process(
                new ApprovalGiven(lane.members.approve(INSURER, opening)),
                new EventTimeAndPosition(LaneFixture.START.plusSeconds(12), 52));

        assertThat(lane.published)
                .containsExactly(new ProposalExpired(ChangeRef.of(opening), LaneFixture.START.plusSeconds(10)));
    }

    @Test
    void aChangeThatWaitsForItsRequirementGoesIntoTheSameBatchAfterIt() {
        Proposal opening = lane.submitOpening();
        Proposal keys = lane.submitFirst("keys|medical", opening);
        Proposal entry = lane.endorse(lane.submitFirst("Observation/1", keys));
        lane.endorse(keys);
        assertThat(lane.maybeDrafted()).isEmpty();

        lane.endorse(opening);

        assertThat(lane.changes(lane.drafted())).containsExactly(opening.id(), keys.id(), entry.id());
    }

    @Test
    void batchRespectsMaxChanges() {
        Proposal opening = lane.submitOpening();
        Proposal keys = lane.submitFirst("keys|medical", opening);
        lane.endorse(opening);
        lane.endorse(keys);

        BatchDrafted first = lane.maybeDrafted(1).orElseThrow();
        lane.commit(first);

        assertThat(lane.changes(first)).containsExactly(opening.id());
        assertThat(lane.changes(lane.maybeDrafted(1).orElseThrow())).containsExactly(keys.id());
    }

    @Test
    void theFirstCompleteQuorumWinsAndTheOtherIsStaleOnceTheWinnerCommits() {
        lane.openCard();
        Proposal one = lane.submitFirst("paid|1");
        Proposal two = lane.submitFirst("paid|1");
        lane.approve(one, SOUTH);
        lane.endorse(two);
        lane.approve(one, INSURER);

        BatchDrafted drafted = lane.drafted();
        assertThat(lane.changes(drafted)).containsExactly(two.id());
        lane.commit(drafted);

        assertThat(lane.published(ProposalRejected.class))
                .containsExactly(LaneFixture.rejected(one, new Rejection.Stale(two.id())));
        assertThat(lane.maybeDrafted()).isEmpty();
    }

    /**
     * Changes A and B modify the same resource, and B depends on A. B gets its approvals first, but A must be committed
     * without waiting for B.
     */
    @Test
    void aChangeIsNotParkedBehindOneThatNeedsIt() {
        Proposal keys = lane.openCard();
        Touch entry = touch(lane.card, "Encounter/1", null);
        Proposal needed = lane.submitMedical(List.of(entry), List.of(keys.id()));
        Proposal between = lane.submitFirst("Condition/1", keys, needed);
        Proposal first = lane.endorse(lane.submitMedical(List.of(entry), List.of(keys.id(), between.id())));
        lane.endorse(needed);

        BatchDrafted drafted = lane.drafted();
        lane.commit(drafted);

        assertThat(lane.changes(drafted)).containsExactly(needed.id());
        assertThat(lane.published(ProposalRejected.class))
                .containsExactly(LaneFixture.rejected(first, new Rejection.Stale(needed.id())));
    }

    @Test
    void parkedChangeProceedsWhenWinnerFails() {
        lane.openCard();
        Proposal requirement = lane.submitFirst("Encounter/1");
        Proposal one = lane.submitFirst("paid|1", requirement);
        Proposal two = lane.submitFirst("paid|1");
        lane.endorse(one);
        lane.endorse(two);
        assertThat(lane.maybeDrafted()).isEmpty();

        lane.refuse(requirement, SOUTH, CLINIC);

        assertThat(lane.published(ProposalRejected.class))
                .extracting(ProposalRejected::rejection)
                .containsExactly(
                        new Rejection.Refused(List.of(CLINIC, SOUTH)),
                        new Rejection.RequirementRejected(requirement.id()));
        assertThat(lane.changes(lane.drafted())).containsExactly(two.id());
    }

    @Test
    void aProposalOnAnOldBaseIsStaleAtOnce() {
        Proposal keys = lane.openCard();

        Proposal late = lane.submitFirst("keys|medical");

        assertThat(lane.published(ProposalRejected.class))
                .containsExactly(LaneFixture.rejected(late, new Rejection.Stale(keys.id())));
    }

    @Test
    void aForgedProposalNeverDecidesTheHonestOne() {
        Proposal honest = lane.members.opening(lane.card, LaneFixture.LATER);
        Proposal forged = new Proposal(
                honest.header(), lane.members.approve(SOUTH, honest).signature());

        lane.submit(forged);
        lane.submit(honest);
        lane.submit(forged);
        lane.endorse(honest);

        assertThat(lane.violations).containsExactly("author-signature", "author-signature");
        assertThat(lane.published(ProposalEndorsed.class)).hasSize(1);
    }

    @Test
    void aProposalUnderAnotherPolicyIsRejectedByItsOwnHeader() {
        Proposal wrong = lane.members.proposal(
                BILLING,
                lane.card,
                Section.MEDICAL,
                List.of(touch(lane.card, "x", null)),
                List.of(),
                LaneFixture.LATER);

        lane.submit(wrong);

        assertThat(lane.published)
                .containsExactly(LaneFixture.rejected(
                        wrong, new Rejection.Unsealable(BatchValidityCondition.AUTHOR, List.of())));
    }

    @Test
    void ignoresForgedAndContradictoryResponses() {
        Proposal opening = lane.submitOpening();
        var approval = lane.members.approve(SOUTH, opening);

        lane.answer(new Approval(opening.id(), INSURER, approval.basis(), List.of(), approval.signature()));
        lane.answer(approval);
        lane.answer(approval);
        lane.answer(lane.members.refuse(SOUTH, opening));
        lane.answer(lane.members.approve(NORTH, opening));

        assertThat(lane.violations).containsExactly("answer-signature", "equivocation", "answer-not-entitled");
        assertThat(lane.published).isEmpty();
    }

    @Test
    void proposalInWrongLaneIsViolation() {
        var two = new MemberSigningFixture(2);
        CardId card = new CardId("00000000-0000-4000-8000-000000000001");
        int wrong = 1 - card.lane(2);
        LaneStateMachine machine =
                new LaneStateMachine(two.consortium(), wrong, MemberSigningFixture.ED25519, new MemoryTable());

        LaneEventResult output = machine.process(
                new ProposalSubmitted(two.opening(card, LaneFixture.LATER), Bytes.of(new byte[1]), List.of()),
                new EventTimeAndPosition(LaneFixture.START, 1));

        assertThat(output.violations()).containsExactly("wrong-lane");
    }
}
