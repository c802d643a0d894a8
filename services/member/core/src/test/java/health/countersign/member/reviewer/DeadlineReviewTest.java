package health.countersign.member.reviewer;

import static health.countersign.member.InMemoryConsortium.change;
import static health.countersign.member.InMemoryConsortium.observation;
import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.domain.CardId;
import health.countersign.domain.ChangeId;
import health.countersign.domain.Event.ProposalSubmitted;
import health.countersign.domain.Header;
import health.countersign.domain.ReviewFinding;
import health.countersign.domain.ReviewResponse;
import health.countersign.domain.ReviewResponse.Approval;
import health.countersign.domain.ReviewResponse.Refusal;
import health.countersign.member.InMemoryConsortium;
import health.countersign.member.InMemoryConsortium.MemberNode;
import health.countersign.member.InMemoryConsortiumTestBase;
import health.countersign.member.card.ParsedEntryCache;
import health.countersign.member.submit.ProposalSigner;
import health.countersign.member.submit.SecurityLabelPolicy;
import health.countersign.rules.RuleSet;
import health.countersign.rules.RuleSettings;
import health.countersign.store.proposal.ProposalTable;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests how authors and reviewers handle deadlines when their own clock differs from the Kafka broker's clock. */
class DeadlineReviewTest extends InMemoryConsortiumTestBase {

    private ProposalSubmitted signed;

    @BeforeEach
    void sign() throws Exception {

        signed = hospital.sign(change(consortium.openCard(), observation("o1", "final")));
    }

    @Test
    void approvesDeadlineThatIsJustReached() {
        assertThat(response(InMemoryConsortium.NOW)).isInstanceOf(Approval.class);
    }

    @Test
    void refusesPassedDeadline() {
        assertRefused(InMemoryConsortium.NOW.minusMillis(1), "deadline-passed");
    }

    @Test
    void refusesDeadlineTooFarAhead() {
        assertRefused(InMemoryConsortium.NOW.plus(Duration.ofDays(31)), "deadline-too-far");
    }

    @Test
    void wrongBrokerClockCausesNoRefusal() {
        Instant deadline = InMemoryConsortium.NOW.plus(Duration.ofHours(1));

        assertThat(response(deadline, InMemoryConsortium.NOW.plus(Duration.ofHours(25))))
                .isInstanceOf(Approval.class);
        assertThat(response(deadline.plusMillis(1), Instant.EPOCH)).isInstanceOf(Approval.class);
    }

    @Test
    void authorWithSlowClockUsesLogTimeForDeadline() {
        assertThat(deadline(InMemoryConsortium.NOW.minus(Duration.ofHours(25)), InMemoryConsortium.NOW))
                .isEqualTo(InMemoryConsortium.NOW.plus(Duration.ofHours(1)));
    }

    @Test
    void deadlineIsCappedWhenLogClockIsFarAhead() {
        assertThat(deadline(InMemoryConsortium.NOW, InMemoryConsortium.NOW.plus(Duration.ofDays(4_000))))
                .isEqualTo(InMemoryConsortium.NOW.plus(Header.MAX_DEADLINE));
    }

    /**
     * Returns the deadline that an author sets for a one-hour review period, given the author's local time and Kafka's
     * time.
     */
    private Instant deadline(Instant localTime, Instant logTime) {
        MemberNode node = consortium.member("hospital-a");
        ProposalSigner signer = new ProposalSigner(
                node.self(),
                new ParsedEntryCache(),
                new SecurityLabelPolicy(RuleSet.of(RuleSettings.defaults())),
                InstantSource.fixed(localTime),
                InstantSource.fixed(logTime));
        ChangeId change =
                node.write(session -> signer.sign(session, List.of(InMemoryConsortium.opening(CardId.random())), true)
                        .get(0)
                        .change());
        return node.write(session ->
                new ProposalTable(session).find(change).orElseThrow().header().deadline());
    }

    private void assertRefused(Instant deadline, String code) {
        assertThat(response(deadline))
                .isInstanceOfSatisfying(
                        Refusal.class,
                        refusal -> assertThat(refusal.reasons())
                                .extracting(ReviewFinding::code)
                                .containsExactly(code));
    }

    /**
     * Returns the insurer's approval or refusal of a proposal whose header is edited to have the given deadline. The
     * edit makes the content impossible to decrypt. The insurer can still review the proposal, because it checks only
     * the header.
     */
    private ReviewResponse response(Instant deadline) {
        return response(deadline, InMemoryConsortium.NOW);
    }

    private ReviewResponse response(Instant deadline, Instant appended) {
        ProposalSubmitted submitted = hospital.resign(signed, Map.of("deadline", deadline.toEpochMilli()));
        MemberNode insurer = consortium.member("insurer");
        return insurer.<Optional<ReviewResponse>>write(
                        session -> ProposalDelivery.deliver(insurer.reviewer(), session, submitted, appended))
                .orElseThrow();
    }
}
