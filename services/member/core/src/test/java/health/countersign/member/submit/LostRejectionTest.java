package health.countersign.member.submit;

import static health.countersign.member.InMemoryConsortium.change;
import static health.countersign.member.InMemoryConsortium.observation;
import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.domain.ChangeRef;
import health.countersign.domain.Event.ProposalRejected;
import health.countersign.domain.Event.ProposalSubmitted;
import health.countersign.domain.Rejection;
import health.countersign.member.InMemoryConsortium.MemberNode;
import health.countersign.member.InMemoryConsortiumTestBase;
import health.countersign.platform.log.Topic;
import health.countersign.store.proposal.ProposalOutbox;
import health.countersign.store.proposal.ProposalTable;
import health.countersign.store.proposal.UncommittedSignedMessageRepository;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Tests the case in which Kafka loses a proposal's rejection after only the author has read it. The author must then
 * resend the proposal, so that the validator repeats the rejection and the other members learn the outcome.
 */
class LostRejectionTest extends InMemoryConsortiumTestBase {

    @Test
    void authorRetainsRejectedProposalForRetransmission() throws Exception {

        ProposalSubmitted change =
                consortium.propose("hospital-a", change(consortium.openCard(), observation("o1", "final")));
        hospital.write(session -> new ProposalTable(session)
                .recordOutcome(
                        new ProposalRejected(ChangeRef.of(change.proposal()), new Rejection.ConsortiumChanged(2))));

        assertThat(messages(hospital, change)).singleElement().satisfies(signedMessage -> {
            assertThat(signedMessage.topic()).isEqualTo(Topic.PROPOSALS);
            assertThat(signedMessage.settled())
                    .as("it is only said after a loss")
                    .isTrue();
        });
    }

    @Test
    void recreatedLogGetsOpenProposalsButNotFailedOnes() throws Exception {

        var card = consortium.openCard();
        ProposalSubmitted failed = hospital.sign(change(card, observation("o1", "final")));
        ProposalSubmitted open = hospital.sign(change(card, observation("o2", "final")));
        consortium.deliver(failed);
        consortium.deliver(open);
        hospital.write(session -> new ProposalTable(session)
                .recordOutcome(
                        new ProposalRejected(ChangeRef.of(failed.proposal()), new Rejection.ConsortiumChanged(2))));
        Instant appendedAt = hospital.write(session -> new ProposalTable(session).appendTimes(card))
                .get(failed.proposal().id());

        assertThat(holdsFailedInLogSince(hospital, failed, appendedAt)).isTrue();
        assertThat(holdsFailedInLogSince(hospital, failed, appendedAt.plusSeconds(3_600)))
                .isFalse();

        assertThat(messages(hospital, failed)).isEmpty();
        assertThat(messages(hospital, open)).isNotEmpty();
    }

    private static boolean holdsFailedInLogSince(MemberNode node, ProposalSubmitted change, Instant logStart) {
        return node.write(session -> {
            ProposalOutbox outbox = new ProposalOutbox(session);
            outbox.removeFailed(
                    outbox.find(change.proposal().id()).orElseThrow().lane(), logStart);
            return outbox.hasFailed();
        });
    }

    @Test
    void withdrawnProposalIsNotRetransmitted() throws Exception {

        ProposalSubmitted change =
                consortium.propose("hospital-a", change(consortium.openCard(), observation("o1", "final")));
        hospital.write(
                session -> hospital.signer().withdraw(session, change.proposal().id()));
        hospital.write(session -> new ProposalTable(session)
                .recordOutcome(new ProposalRejected(
                        ChangeRef.of(change.proposal()),
                        new Rejection.Refused(List.of(hospital.self().id())))));

        assertThat(messages(hospital, change)).isEmpty();
    }

    private static List<UncommittedSignedMessageRepository.SignedMessage> messages(
            MemberNode node, ProposalSubmitted change) {
        return node.write(session -> new UncommittedSignedMessageRepository(session).all(card -> 0)).stream()
                .filter(signedMessage ->
                        signedMessage.id().equals(change.proposal().id().hex()))
                .toList();
    }
}
