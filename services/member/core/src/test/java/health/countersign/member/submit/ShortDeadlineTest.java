package health.countersign.member.submit;

import static health.countersign.member.InMemoryConsortium.change;
import static health.countersign.member.InMemoryConsortium.observation;
import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.domain.ChangeRef;
import health.countersign.domain.Event.ProposalExpired;
import health.countersign.domain.Proposal;
import health.countersign.member.InMemoryConsortium;
import health.countersign.member.InMemoryConsortium.MemberNode;
import health.countersign.member.InMemoryConsortiumTestBase;
import health.countersign.platform.tracing.Tracer;
import health.countersign.store.proposal.AutoResubmissionTable;
import health.countersign.store.proposal.ProposalOutbox.OutboxRecord;
import health.countersign.store.proposal.ProposalTable;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests that a change is not resubmitted forever with a deadline that its reviewers cannot meet. */
class ShortDeadlineTest extends InMemoryConsortiumTestBase {
    @Test
    void shortDeadlineDoublesWithEachAttemptUpToOneDay() throws Exception {
        assertThat(reviewSecondsOfResubmissions(Duration.ofSeconds(1), 18))
                .startsWith(2L, 4L, 8L)
                .endsWith(65_536L, 86_400L, 86_400L);
    }

    @Test
    void deadlineOfMoreThanOneDayStaysTheSame() throws Exception {
        assertThat(reviewSecondsOfResubmissions(Duration.ofDays(2), 2)).containsExactly(172_800L, 172_800L);
    }

    /** Lets a repeating change expire again and again, and returns the review period of each new attempt. */
    private List<Long> reviewSecondsOfResubmissions(Duration first, int count) throws Exception {
        Resubmitter resubmitter = new Resubmitter(
                hospital.self(), hospital.signer(), InstantSource.fixed(InMemoryConsortium.NOW), Tracer.OFF);
        Proposal original = consortium
                .propose("hospital-a", change(consortium.openCard(), observation("o1", "final")))
                .proposal();
        hospital.run(session -> new AutoResubmissionTable(session).add(original.id(), first));
        List<Long> seconds = new ArrayList<>();
        Proposal latest = original;
        for (int i = 0; i < count; i++) {
            Proposal expired = latest;
            hospital.write(session -> new ProposalTable(session)
                    .recordOutcome(new ProposalExpired(
                            ChangeRef.of(expired), expired.header().deadline())));
            List<OutboxRecord> records = hospital.write(session -> resubmitter.resubmitLater(session, expired.id()));
            latest = MemberNode.decode(records.get(0)).proposal();
            seconds.add(Duration.between(InMemoryConsortium.NOW, latest.header().deadline())
                    .toSeconds());
        }
        return seconds;
    }
}
