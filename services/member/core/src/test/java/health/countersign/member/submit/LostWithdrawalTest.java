package health.countersign.member.submit;

import static health.countersign.member.InMemoryConsortium.change;
import static health.countersign.member.InMemoryConsortium.observation;
import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.domain.ChangeRef;
import health.countersign.domain.Event;
import health.countersign.domain.Event.ApprovalRefused;
import health.countersign.domain.Event.ProposalRejected;
import health.countersign.domain.Event.ProposalSubmitted;
import health.countersign.domain.Rejection;
import health.countersign.member.InMemoryConsortium;
import health.countersign.member.InMemoryConsortium.MemberNode;
import health.countersign.member.InMemoryConsortiumTestBase;
import health.countersign.platform.log.EventCodec;
import health.countersign.store.proposal.ProposalTable;
import health.countersign.store.proposal.UncommittedSignedMessageRepository;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Tests what happens if Kafka acknowledges the withdrawal of a proposal and then loses it. Unless the author resends
 * the withdrawal, other members could still approve the change.
 */
class LostWithdrawalTest extends InMemoryConsortiumTestBase {

    @Test
    void authorRetainsWithdrawalForRetransmission() throws Exception {

        ProposalSubmitted change =
                consortium.propose("hospital-a", change(consortium.openCard(), observation("o1", "final")));
        hospital.write(
                session -> hospital.signer().withdraw(session, change.proposal().id()));
        hospital.write(session -> new ProposalTable(session)
                .recordOutcome(new ProposalRejected(
                        ChangeRef.of(change.proposal()),
                        new Rejection.Refused(List.of(hospital.self().id())))));

        assertThat(withdrawals(hospital, InMemoryConsortium.NOW.minus(Duration.ofDays(1))))
                .singleElement()
                .isInstanceOfSatisfying(
                        ApprovalRefused.class,
                        refused -> assertThat(refused.refusal().change())
                                .isEqualTo(change.proposal().id()));
        assertThat(withdrawals(hospital, InMemoryConsortium.NOW))
                .as("nobody can approve it any more")
                .isEmpty();
        assertThat(withdrawals(consortium.member("clinic"), Instant.EPOCH)).isEmpty();
    }

    private static List<Event> withdrawals(MemberNode node, Instant since) {
        return node.write(session -> {
            UncommittedSignedMessageRepository uncommittedMessages = new UncommittedSignedMessageRepository(session);
            return uncommittedMessages.withdrawn(node.self().id(), since, card -> 0).stream()
                    .map(signedMessage ->
                            uncommittedMessages.record(signedMessage).orElseThrow())
                    .flatMap(record -> EventCodec.decode(record.array()).stream())
                    .toList();
        });
    }
}
