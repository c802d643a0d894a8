package health.countersign.member.reviewer;

import static health.countersign.member.InMemoryConsortium.change;
import static health.countersign.member.InMemoryConsortium.entry;
import static health.countersign.member.InMemoryConsortium.observation;
import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.domain.CardId;
import health.countersign.domain.ChangeId;
import health.countersign.domain.ChangeRef;
import health.countersign.domain.Event;
import health.countersign.domain.Event.ProposalSubmitted;
import health.countersign.domain.Rejection;
import health.countersign.domain.ReviewFinding;
import health.countersign.domain.ReviewResponse;
import health.countersign.domain.ReviewResponse.Approval;
import health.countersign.domain.ReviewResponse.Refusal;
import health.countersign.domain.ReviewScope;
import health.countersign.domain.Touch;
import health.countersign.domain.TouchKey;
import health.countersign.member.InMemoryConsortium;
import health.countersign.member.InMemoryConsortium.MemberNode;
import health.countersign.member.InMemoryConsortiumTestBase;
import health.countersign.store.proposal.ProposalState;
import health.countersign.store.proposal.ProposalTable;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ReviewerTest extends InMemoryConsortiumTestBase {

    private MemberNode author;
    private CardId card;

    @BeforeEach
    void openCard() throws Exception {

        author = consortium.member("hospital-a");
        card = consortium.openCard();
    }

    @Test
    void readersApproveTheContentAndOthersTheHeader() {
        Map<String, ReviewResponse> responses =
                consortium.deliver(author.sign(change(card, observation("o1", "final"))));

        assertThat(basis(responses.get("clinic"))).isEqualTo(ReviewScope.CONTENT);
        assertThat(basis(responses.get("hospital-b"))).isEqualTo(ReviewScope.CONTENT);
        assertThat(basis(responses.get("insurer"))).isEqualTo(ReviewScope.HEADER);
        assertThat(basis(responses.get("billing-office"))).isEqualTo(ReviewScope.HEADER);
    }

    @Test
    void authorDoesNotReviewOwnProposal() {
        assertThat(consortium.deliver(author.sign(change(card, observation("o1", "final")))))
                .doesNotContainKey("hospital-a");
    }

    @Test
    void everyResponseIsValidForBatch() {
        ProposalSubmitted submitted = author.sign(change(card, observation("o1", "final")));

        assertThat(consortium.deliver(submitted).values())
                .allSatisfy(response -> assertThat(author.self()
                                .epochs()
                                .latest()
                                .validator()
                                .isValidResponse(response, submitted.proposal().header()))
                        .isTrue());
    }

    @Test
    void replayedProposalGetsSameResponse() {
        ProposalSubmitted submitted = author.sign(change(card, observation("o1", "final")));
        Map<String, ReviewResponse> first = consortium.deliver(submitted);

        assertThat(consortium.deliver(submitted)).isEqualTo(first);
    }

    @Test
    void recordsAppendTimeEvenIfCommitArrivesFirst() {
        ProposalSubmitted submitted = author.sign(change(card, observation("o1", "final")));
        consortium.commit(submitted, Set.of("hospital-a"));

        consortium.deliver(submitted);

        assertThat(author.<Optional<Instant>>write(session -> new ProposalTable(session)
                        .find(submitted.proposal().id())
                        .orElseThrow()
                        .appended()))
                .contains(InMemoryConsortium.NOW);
    }

    @Test
    void replayedCommittedProposalGetsNoResponse() {
        ProposalSubmitted submitted =
                consortium.proposeAndCommit("hospital-a", change(card, observation("o1", "final")));

        assertThat(consortium.deliver(submitted)).isEmpty();
    }

    @Test
    void changesAreChainedWithoutWaitingForTheLedger() {
        ProposalSubmitted first = author.sign(change(card, observation("o1", "preliminary")));
        ProposalSubmitted second = author.sign(change(card, observation("o1", "final")));
        consortium.deliver(first);

        assertThat(consortium.deliver(second).values()).hasSize(4).allMatch(Approval.class::isInstance);
        assertThat(second.proposal().header().dependencies())
                .contains(first.proposal().id());
    }

    @Test
    void laggingReviewersApproveChangeBasedOnUnseenCommit() {
        ProposalSubmitted first = author.sign(change(card, observation("o1", "preliminary")));
        consortium.deliver(first);
        consortium.commit(first, Set.of("hospital-a"));

        ProposalSubmitted second = author.sign(change(card, observation("o2", "final")));
        ProposalSubmitted correction = author.sign(change(card, observation("o1", "final")));

        assertThat(consortium.deliver(second).values()).hasSize(4).allMatch(Approval.class::isInstance);
        assertThat(consortium.deliver(correction).values()).hasSize(4).allMatch(Approval.class::isInstance);
    }

    @Test
    void resubmissionIsApprovedBeforeReviewersSeeRejection() {
        ProposalSubmitted committed =
                consortium.proposeAndCommit("hospital-a", change(card, observation("o0", "final")));
        ProposalSubmitted first = author.sign(change(card, observation("o1", "final")));
        consortium.deliver(first);
        author.run(session -> new ProposalTable(session)
                .recordOutcome(new Event.ProposalRejected(
                        ChangeRef.of(first.proposal()),
                        new Rejection.Stale(committed.proposal().id()))));

        ProposalSubmitted again = author.sign(change(card, observation("o1", "final")));

        assertThat(again.proposal().header().dependencies())
                .doesNotContain(first.proposal().id());
        assertThat(consortium.deliver(again).values()).hasSize(4).allMatch(Approval.class::isInstance);
    }

    @Test
    void refusesRequirementThatIsNotEarlierInLog() {
        ProposalSubmitted first = author.sign(change(card, observation("o1", "preliminary")));
        ProposalSubmitted second = author.sign(change(card, observation("o1", "final")));

        assertThat(codes(consortium.member("clinic").receive(second))).contains("unknown-requirement");
        assertThat(first).isNotNull();
    }

    @Test
    void aStaleBaseIsRefused() {
        consortium.proposeAndCommit("hospital-a", change(card, observation("o1", "preliminary")));
        ProposalSubmitted stale = touching(all -> all.map(touch -> new Touch(touch.key(), Optional.empty())));

        assertThat(codes(consortium.member("insurer").receive(stale))).contains("stale-base");
    }

    @Test
    void onlyReadersRefuseHeaderWithExtraTouch() {
        Touch first = new Touch(new TouchKey("0".repeat(32)), Optional.empty());
        ProposalSubmitted other = touching(all -> Stream.concat(Stream.of(first), all));
        Map<String, ReviewResponse> responses = consortium.deliver(other);

        // The modified header also makes the content impossible to decrypt, because the encryption authenticates the
        // header along with the content.
        assertThat(codes(Optional.of(responses.get("clinic")))).contains("content-unreadable");
        assertThat(responses.get("insurer")).isInstanceOf(Approval.class);
    }

    @Test
    void aSecondPatientOnTheCardIsRefusedByTheRules() {
        ProposalSubmitted second =
                consortium.member("hospital-b").sign(change(card, entry("Patient", "p2", "\"birthDate\":\"1990\"")));

        assertThat(codes(consortium.member("clinic").receive(second))).contains("patient-second");
    }

    @Test
    void refusesAuthorThatMayNotWriteSection() {
        ProposalSubmitted forged = consortium
                .member("insurer")
                .resign(author.sign(change(card, observation("o1", "final"))), Map.of("author", "insurer"));

        assertThat(codes(consortium.member("clinic").receive(forged))).contains("author-not-entitled");
    }

    @Test
    void competingFirstChangesAreApprovedUntilOneCommits() {
        ProposalSubmitted one = author.sign(change(card, observation("o1", "final")));
        ProposalSubmitted two = consortium.member("hospital-b").sign(change(card, observation("o2", "final")));
        consortium.deliver(one);

        assertThat(consortium.member("clinic").receive(two)).get().isInstanceOf(Approval.class);
        consortium.commit(one);
        Optional<ProposalState> state = consortium
                .member("insurer")
                .write(session ->
                        new ProposalTable(session).state(one.proposal().id()));
        assertThat(state).contains(ProposalState.COMMITTED);
        assertThat(codes(consortium.member("insurer").receive(two))).contains("stale-base");
    }

    private ProposalSubmitted touching(UnaryOperator<Stream<Touch>> touches) {
        ProposalSubmitted signed = author.sign(change(card, observation("o1", "final")));
        Stream<Touch> other = touches.apply(signed.proposal().header().touches().stream());
        return author.resign(
                signed,
                Map.of(
                        "touches",
                        other.map(touch -> Arrays.asList(
                                        touch.key().hex(),
                                        touch.base().map(ChangeId::hex).orElse(null)))
                                .toList()));
    }

    private static ReviewScope basis(ReviewResponse response) {
        return ((Approval) response).basis();
    }

    private static List<String> codes(Optional<ReviewResponse> response) {
        return ((Refusal) response.orElseThrow())
                .reasons().stream().map(ReviewFinding::code).toList();
    }
}
