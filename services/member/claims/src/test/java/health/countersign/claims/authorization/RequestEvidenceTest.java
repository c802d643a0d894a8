package health.countersign.claims.authorization;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import health.countersign.domain.Bytes;
import health.countersign.domain.ChangeId;
import health.countersign.domain.ChangeRef;
import health.countersign.domain.Digest;
import health.countersign.domain.Event;
import health.countersign.domain.Event.ProposalSubmitted;
import health.countersign.domain.Header;
import health.countersign.domain.Section;
import health.countersign.member.InMemoryConsortium;
import health.countersign.member.restriction.RestrictionFixtures;
import health.countersign.member.submit.Submission;
import health.countersign.platform.http.ProblemException;
import health.countersign.store.entry.ResourceRepository;
import health.countersign.store.ledger.MissingContentTable;
import health.countersign.store.ledger.RestrictedChangeTable;
import health.countersign.store.proposal.AutoResubmissionTable;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that only the requester and the payer have the evidence of a prior authorization, and that both have it. */
@Tag("campaign")
class RequestEvidenceTest extends EvidenceTestBase {
    @ParameterizedTest
    @CsvSource({"hospital-a", "billing-office"})
    void onlyRequesterAndPayerDecryptTheEvidenceAndASecondInsurerDecryptsNothing(String requester) {
        open(A, B, OFFICE, INSURER, SECOND);

        List<ProposalSubmitted> group = submitRequest(requester, request("q1", BY_HOSPITAL));
        ProposalSubmitted decision = write(INSURER, decision("q1"));
        exchangeKeys();

        assertThat(readers(group.get(0))).containsExactly(requester, INSURER);
        assertThat(readers(group.get(1))).containsExactly(A, OFFICE, INSURER);
        assertThat(readers(decision)).containsExactly(A, OFFICE, INSURER);
        assertThat(evidenceAt(INSURER, "q1")).contains(Digest.of(BUNDLE));
    }

    @Test
    void laterPartiesAndNamedReadersGetNoKeyEvenIfTheyAsk() {
        open(A, B, OFFICE, INSURER);
        List<ProposalSubmitted> group = submitRequest(A, request("q1"));
        write(A, RestrictionFixtures.naming("active", OFFICE, "V"));
        write(A, handover(A, true, A, B, CLINIC, OFFICE, INSURER, SECOND));
        ChangeId evidence = group.get(0).proposal().id();
        member(OFFICE).run(session -> new MissingContentTable(session).add(evidence, card, Section.BILLING));

        exchangeKeys();
        exchangeKeys();

        assertThat(readers(group.get(0))).containsExactly(A, INSURER);
        assertThat(member(CLINIC).names(card)).doesNotContain("Claim/q1");
        List<?> missing = member(CLINIC).read(session -> new MissingContentTable(session).of(card));
        assertThat(missing).isEmpty();
    }

    @Test
    void evidenceLeavesTheCardAndItsClaimsAsTheyWere() {
        open(A, B, OFFICE, INSURER);
        submitRequest(A, request("q1"));
        write(INSURER, decision("q1"));

        ProposalSubmitted bill = write(A, bill("c1", INSURER, itemWithNumber("PA7")));

        assertThat(readers(bill)).containsExactly(A, OFFICE, INSURER);
        for (String party : List.of(A, OFFICE, INSURER)) {
            assertThat(claimStates(party)).containsExactly("c1 submitted");
            assertThat(member(party).names(card))
                    .containsExactlyInAnyOrder("Patient/p1", "Claim/q1", "ClaimResponse/to-q1", "Claim/c1");
            assertThat(plan(party)).isEmpty();
        }
    }

    @Test
    void requestWithoutItsOwnEvidenceIsNeitherSignedNorApproved() {
        open(A, B, OFFICE, INSURER);
        assertRejected(A, update(A, request("q1")), "evidence-missing");
        Submission otherEvidence =
                RequestEvidenceService.group(update(A, request("q2")), BUNDLE).get(0);
        assertRejected(A, otherEvidence, "evidence-missing");
        assertThatThrownBy(() -> member(A).signGroup(otherEvidence, update(A, request("q1"))))
                .hasMessageContaining("Claim/$submit");

        List<ProposalSubmitted> group = signRequest(A, request("q1"));
        consortium.deliver(group.get(0));
        Map<String, Object> ungrouped = group.get(1).proposal().header().tree();
        ungrouped.remove("group");
        Optional<Bytes> key = member(A)
                .read(session -> new RestrictedChangeTable(session)
                        .key(group.get(1).proposal().id()));
        ProposalSubmitted forged = forge(A, group.get(1), Header.of(ungrouped), key);

        assertThat(refusal(OFFICE, forged)).containsExactly("evidence-missing");
        assertThat(refusal(INSURER, forged)).containsExactly("evidence-missing");
    }

    @Test
    void requestIsRefusedIfItCouldCommitWithoutThePayersReceipt() {
        open(A, B, OFFICE, SECOND);
        assertThatThrownBy(() -> signRequest(A, request("q1")))
                .hasMessageContaining("payer-unknown: The payer insurer is not a party");

        // In a relationship, the payer signs whatever the policy is.
        consortium.useRelationships(false);
        open(A, B, OFFICE, INSURER);
        consortium.amendPolicy(Section.BILLING, "any(role:medical)");
        assertThatThrownBy(() -> signRequest(A, request("q1"))).hasMessageContaining("require the payer's approval");
    }

    @Test
    void expiredRequestIsResubmittedWithItsEvidenceAndItsReaders() {
        open(A, B, OFFICE, INSURER);
        List<ProposalSubmitted> first = signRequest(A, request("q1"));
        member(A)
                .run(session -> new AutoResubmissionTable(session)
                        .add(first.get(1).proposal().id(), Duration.ofHours(1)));

        List<ProposalSubmitted> second = first.stream()
                .map(change -> new Event.ProposalExpired(ChangeRef.of(change.proposal()), InMemoryConsortium.NOW))
                .flatMap(expired -> member(A).resubmit(expired).stream())
                .toList();
        second.forEach(consortium::deliver);

        assertThat(second).map(this::readers).containsExactly(List.of(A, INSURER), List.of(A, OFFICE, INSURER));
        assertThat(evidenceAt(INSURER, "q1")).contains(Digest.of(BUNDLE));
    }

    @Test
    void optOutLocksThePayersCopyAndRefusesNewRequests() {
        open(A, B, OFFICE, INSURER);
        submitRequest(A, request("q1"));
        assertThat(Stream.of(A, OFFICE, INSURER).filter(this::servesEvidence)).containsExactly(A, INSURER);

        write(A, RestrictionFixtures.optOut("active"));

        assertThat(Stream.of(A, OFFICE, INSURER).filter(this::servesEvidence)).containsExactly(A);
        assertThatThrownBy(() -> signRequest(A, request("q2")))
                .cause()
                .isInstanceOfSatisfying(
                        ProblemException.class,
                        refused -> assertThat(refused.problem().code()).isEqualTo("sharing-paused"));
    }

    private boolean servesEvidence(String organization) {
        return member(organization)
                .read(session -> RequestEvidenceFinder.findReadable(
                                member(organization).staffAccess(session),
                                new ResourceRepository(session)
                                        .onCard(card, Optional.of("Claim"), "q1")
                                        .orElseThrow())
                        .isPresent());
    }
}
