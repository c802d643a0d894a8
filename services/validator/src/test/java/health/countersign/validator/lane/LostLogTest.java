package health.countersign.validator.lane;

import static health.countersign.validator.MemberSigningFixture.touch;
import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.domain.Batch;
import health.countersign.domain.ChangeId;
import health.countersign.domain.Event.ProposalRejected;
import health.countersign.domain.Event.Ticked;
import health.countersign.domain.Proposal;
import health.countersign.domain.Rejection;
import health.countersign.domain.Section;
import health.countersign.domain.Touch;
import health.countersign.validator.MemberSigningFixture;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tests a lane whose ledger is ahead of the event log, because the log or the lane's state was lost. */
class LostLogTest {
    private static final Instant SOON = LaneFixture.START.plusSeconds(10);

    private final LaneFixture lane = new LaneFixture();
    private final Proposal opening = lane.members.opening(lane.card, SOON);
    private final Proposal keys = medical(touch(lane.card, "keys|medical", null), opening.id());
    private final Proposal entry = medical(touch(lane.card, "Observation/1", null), keys.id());

    private Proposal medical(Touch touch, ChangeId need) {
        return lane.members.proposal(
                MemberSigningFixture.NORTH, lane.card, Section.MEDICAL, List.of(touch), List.of(need), SOON);
    }

    @Test
    void draftsNewChangeOfOldCardOnLedgerHead() {
        lane.commitUnreported(opening, keys, entry);
        Proposal next = lane.submit(medical(touch(lane.card, "Observation/1", entry.id()), keys.id()));
        Proposal other = lane.submit(medical(touch(lane.card, "Observation/2", null), keys.id()));
        lane.endorse(next);
        lane.endorse(other);

        Batch batch = lane.members.batch(lane.drafted());

        assertThat(batch.seq()).isEqualTo(2);
        assertThat(batch.parent()).isEqualTo(lane.ledgerLane.head());
        assertThat(batch.changes()).extracting(change -> change.id()).containsExactly(next.id(), other.id());
    }

    @Test
    void committedChangeIsNeverExpiredOrRejected() {
        lane.submit(opening);
        lane.submit(keys);
        lane.submit(entry);
        lane.commitUnreported(opening, keys, entry);

        lane.refuse(keys, MemberSigningFixture.SOUTH, MemberSigningFixture.CLINIC);
        lane.process(new Ticked(0), new EventTimeAndPosition(LaneFixture.LATER, Optional.of(LaneFixture.LATER), 1_000));
        lane.submit(entry);

        assertThat(lane.published).isEmpty();
        assertThat(lane.machine.nextDeadline()).isEmpty();
    }

    @Test
    void changeOnOldBaseIsStaleEvenIfCommitWasNotReported() {
        lane.commitUnreported(opening, keys, entry);
        Proposal next = medical(touch(lane.card, "Observation/1", entry.id()), keys.id());
        Proposal late = lane.endorse(lane.submit(medical(touch(lane.card, "Observation/1", entry.id()), keys.id())));
        lane.commitUnreported(next);

        assertThat(lane.maybeDrafted()).isEmpty();

        assertThat(lane.published(ProposalRejected.class))
                .containsExactly(LaneFixture.rejected(late, new Rejection.Stale(next.id())));
    }

    @Test
    void endsBatchInFlightWhoseCommitEventWasLost() {
        lane.submit(opening);
        lane.endorse(opening);
        lane.drafted();
        lane.commitUnreported(opening);

        lane.reopen();
        lane.maybeDrafted();
        Proposal next = lane.endorse(lane.submit(keys));

        assertThat(lane.changes(lane.drafted())).containsExactly(next.id());
    }

    @Test
    void changeWithLostDependencyIsStuckAndCanBeGivenUp() {
        lane.commitUnreported(opening, keys);
        Proposal next = lane.endorse(lane.submit(medical(touch(lane.card, "Observation/1", entry.id()), keys.id())));
        assertThat(lane.maybeDrafted()).isEmpty();

        assertThat(lane.machine.stuck())
                .containsExactlyEntriesOf(
                        Map.of(next.id(), "change " + entry.id() + ", which is neither committed nor proposed"));
        assertThat(lane.machine.giveUp(next.id()).events())
                .containsExactly(LaneFixture.rejected(next, new Rejection.RequirementRejected(entry.id())));
        assertThat(lane.machine.stuck()).isEmpty();
        assertThat(lane.machine.waiting()).isZero();
    }

    /**
     * After a Kafka log truncation, the final approvals of two different changes can have the same offset. Both changes
     * must still go into the batch.
     */
    @Test
    void draftsBothChangesEndorsedAtSameLogPosition() {
        lane.commitUnreported(opening, keys);
        Proposal one = lane.submit(entry);
        Proposal two = lane.submit(medical(touch(lane.card, "Observation/2", null), keys.id()));
        EventTimeAndPosition reused = new EventTimeAndPosition(LaneFixture.START.plusSeconds(1), 1_000);
        for (Proposal each : List.of(one, two)) {
            lane.approve(each, MemberSigningFixture.SOUTH);
            lane.process(
                    lane.members.approve(MemberSigningFixture.INSURER, each).event(), reused);
        }

        assertThat(lane.changes(lane.drafted())).containsExactlyInAnyOrder(one.id(), two.id());
        assertThat(lane.machine.waiting()).isEqualTo(2);
    }

    @Test
    void resentMessageRepublishesOutcome() {
        lane.submit(opening);
        lane.refuse(opening, MemberSigningFixture.SOUTH, MemberSigningFixture.CLINIC, MemberSigningFixture.INSURER);
        ProposalRejected rejected = lane.published(ProposalRejected.class).get(0);
        lane.reopen();
        int before = lane.published.size();

        lane.submit(opening);
        lane.refuse(opening, MemberSigningFixture.SOUTH);

        assertThat(lane.published.subList(before, lane.published.size())).containsExactly(rejected, rejected);
    }
}
