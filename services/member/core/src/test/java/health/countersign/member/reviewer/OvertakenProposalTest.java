package health.countersign.member.reviewer;

import static health.countersign.member.InMemoryConsortium.change;
import static health.countersign.member.InMemoryConsortium.entry;
import static health.countersign.member.InMemoryConsortium.observation;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.domain.BatchValidator;
import health.countersign.domain.BatchValidityCondition;
import health.countersign.domain.CardId;
import health.countersign.domain.ChangeRef;
import health.countersign.domain.Event.ProposalRejected;
import health.countersign.domain.Event.ProposalSubmitted;
import health.countersign.domain.Header;
import health.countersign.domain.Organization;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Rejection;
import health.countersign.domain.ReviewResponse;
import health.countersign.member.InMemoryConsortium.MemberNode;
import health.countersign.member.InMemoryConsortiumTestBase;
import health.countersign.member.submit.CardHandoverRequestParser;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Tests what happens to pending proposals and their reviews when the consortium document is amended or the card's
 * parties change.
 */
class OvertakenProposalTest extends InMemoryConsortiumTestBase {

    private CardId card;

    @BeforeEach
    void openCard() throws Exception {
        card = consortium.openCard();
        consortium.write("hospital-a", change(card, observation("first", "final")));
    }

    @Test
    void responseIsSignedAgainUnchangedAfterKeyRotation() throws IOException {
        ProposalSubmitted open = propose();
        MemberNode clinic = consortium.member("clinic");
        ReviewResponse before = clinic.receive(open).orElseThrow();

        rotateKeys("clinic");
        ReviewResponse again = clinic.write(session -> clinic.reviewer().currentResponse(session, before.change()))
                .orElseThrow();

        BatchValidator check = clinic.self().epochs().latest().validator();
        Header header = open.proposal().header();
        assertThat(check.isValidResponse(before, header)).isFalse();
        assertThat(check.isValidResponse(again, header)).isTrue();
        assertThat(again.signedBytes(header.consortium())).isEqualTo(before.signedBytes(header.consortium()));
        assertThat(clinic.receive(open)).contains(again);
    }

    @Test
    void proposalSignedWithRotatedKeyGetsNoResponseAndIsResubmitted() throws IOException {
        ProposalSubmitted open = propose();
        rotateKeys("hospital-a");

        assertThat(new ProposalAuthenticityCheck(consortium.member("clinic").self())
                        .violation(open, hospital.self().lane(card)))
                .isEmpty();
        assertThat(consortium.deliver(open)).isEmpty();
        ProposalSubmitted again =
                reject(open, new Rejection.ConsortiumChanged(3)).orElseThrow();

        assertThat(hospital.self().epochs().latest().validator().hasAuthorSignature(again.proposal()))
                .isTrue();
        assertThat(consortium.deliver(again).values()).hasSize(4).allMatch(ReviewResponse.Approval.class::isInstance);
    }

    @Test
    void refusedProposalIsNotResubmittedInNewEpoch() throws IOException {
        ProposalSubmitted open = propose();
        rotateKeys("hospital-a");

        assertThat(reject(open, new Rejection.Refused(List.of(new OrganizationId("clinic")))))
                .isEmpty();
    }

    @Test
    void proposalOvertakenByHandoverIsResubmittedToNewParties() {
        ProposalSubmitted open = propose();
        byte[] body = "{\"parties\":[\"clinic\",\"hospital-a\"],\"history\":true}".getBytes(UTF_8);
        consortium.write(
                "clinic",
                CardHandoverRequestParser.read(consortium.member("clinic").self(), card, body));

        assertThat(consortium.deliver(open)).isEmpty();
        ProposalSubmitted again = reject(open, new Rejection.Unsealable(BatchValidityCondition.PARTIES, List.of()))
                .orElseThrow();

        assertThat(consortium.deliver(again)).containsOnlyKeys("clinic");
    }

    @Test
    void loserOfConcurrentKeyRotationIsResubmittedUnderWinningKey() throws IOException {
        rotateKeys("hospital-b");
        ProposalSubmitted loser = propose();
        ProposalSubmitted winner = consortium.proposeAndCommit("clinic", change(card, observation("other", "final")));

        ProposalSubmitted again =
                reject(loser, new Rejection.Stale(winner.proposal().id())).orElseThrow();

        assertThat(again.proposal().header().content().key())
                .isEqualTo(winner.proposal().header().content().key());
        assertThat(consortium.deliver(again).values()).allMatch(ReviewResponse.Approval.class::isInstance);
    }

    /**
     * Suppose that change B depends on change A and introduces a new section key. If A is resubmitted, it must not use
     * B's key. Otherwise A and B would depend on each other, and neither could ever be committed.
     */
    @Test
    void resubmissionDoesNotUseKeyOfDependentChange() throws IOException {
        ProposalSubmitted visit = hospital.sign(change(card, entry("Encounter", "e1", "\"status\":\"finished\"")));
        rotateKeys("hospital-a");
        ProposalSubmitted finding = hospital.sign(
                change(card, entry("Observation", "o1", "\"encounter\":{\"reference\":\"Encounter/e1\"}")));

        ProposalSubmitted visitAgain =
                reject(visit, new Rejection.ConsortiumChanged(3)).orElseThrow();
        ProposalSubmitted findingAgain = reject(
                        finding,
                        new Rejection.RequirementRejected(visit.proposal().id()))
                .orElseThrow();

        assertThat(visitAgain.proposal().header().dependencies())
                .doesNotContain(finding.proposal().id());
        assertThat(findingAgain.proposal().header().dependencies())
                .contains(visitAgain.proposal().id());
        assertThat(List.of(visitAgain, findingAgain))
                .allSatisfy(again -> assertThat(consortium.deliver(again).values())
                        .hasSize(4)
                        .allMatch(ReviewResponse.Approval.class::isInstance));
    }

    private ProposalSubmitted propose() {
        return hospital.sign(change(card, observation("open", "final")));
    }

    private void rotateKeys(String organization) throws IOException {
        Organization renewed = consortium.rotateKeys(organization);
        consortium.amend(members -> Stream.concat(members, Stream.of(renewed)));
    }

    /** Rejects a proposal. If its author then resubmits it, returns the new proposal. */
    private Optional<ProposalSubmitted> reject(ProposalSubmitted open, Rejection rejection) {
        return hospital.resubmit(new ProposalRejected(ChangeRef.of(open.proposal()), rejection)).stream()
                .findFirst();
    }
}
