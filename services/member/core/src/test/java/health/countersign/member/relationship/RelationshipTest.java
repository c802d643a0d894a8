package health.countersign.member.relationship;

import static health.countersign.member.restriction.ClaimTestBase.entry;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import health.countersign.domain.CardId;
import health.countersign.domain.ChangeRef;
import health.countersign.domain.Event;
import health.countersign.domain.Event.ProposalSubmitted;
import health.countersign.domain.Header;
import health.countersign.domain.Parties;
import health.countersign.domain.Rejection;
import health.countersign.domain.ReviewFinding;
import health.countersign.domain.ReviewResponse;
import health.countersign.domain.Section;
import health.countersign.member.InMemoryConsortium;
import health.countersign.member.erasure.ErasureFixture;
import health.countersign.member.profile.ProfileResource;
import health.countersign.member.submit.Submission;
import health.countersign.store.content.Content;
import health.countersign.store.entry.EscrowTable;
import health.countersign.store.proposal.ProposalTable;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests who reads, changes and approves a claim and its money. */
class RelationshipTest extends NetworkTestBase {
    private static final String TO_PLAN = naming("insurer", PLAN);

    @Test
    void onlyTheProviderItsOfficeAndThePayerReadAndReview() {
        ProposalSubmitted billed = write(OFFICE, claim("c1", ACTIVE, TO_PLAN));
        ProposalSubmitted decided = write(PLAN, response("r1", "c1"));
        write(OFFICE, patientPayment("p1", 25));

        assertThat(List.of("Claim/c1", "ClaimResponse/r1", "PaymentReconciliation/p1"))
                .allSatisfy(entry -> assertThat(readers(entry)).containsExactly(A, OFFICE, PLAN));
        assertThat(billed.wraps()).extracting(wrap -> wrap.reader().value()).containsExactly(A, OFFICE, PLAN);
        assertThat(policy(billed).organizations()).containsExactly(id(A), id(PLAN));
        assertThat(policy(decided).organizations()).containsExactly(id(A));
        assertThat(consortium.deliver(sign(OFFICE, patientPayment("p2", 5)))).containsOnlyKeys(A, PLAN);
    }

    @Test
    void competitorsCannotWriteAClaimOrItsMoney() {
        write(OFFICE, claim("c1", ACTIVE, TO_PLAN));

        assertProblem(403, "forbidden", () -> sign(RIVAL, claim("c2", ACTIVE, TO_PLAN)));
        assertProblem(403, "forbidden", () -> sign(CLINIC, claim("c2", ACTIVE, TO_PLAN)));
        assertProblem(403, "forbidden", () -> sign(RIVAL, claimBy(B, "c1", ACTIVE, TO_PLAN)));
        Submission voiding = InMemoryConsortium.change(
                card,
                Map.of("Claim/c1", Optional.of(ledger.getLast().proposal().id())),
                claimBy(B, "c1", CANCELED, TO_PLAN));
        assertProblem(403, "forbidden", () -> member(RIVAL).sign(voiding));
        Submission foreign = InMemoryConsortium.change(
                card,
                entry("ClaimResponse", "r1", ACTIVE, naming("requestor", A), "'request':{'reference':'Claim/c1'}"));
        assertThat(refusals(member(OTHER_PLAN).signUnresolved(foreign))).contains(A + ": claim-foreign");
    }

    @Test
    void eachSideWritesOnlyItsOwnEntries() {
        write(OFFICE, claim("c1", ACTIVE, TO_PLAN));
        write(OFFICE, patientPayment("p1", 25));

        assertProblem(403, "forbidden", () -> sign(A, response("r1", "c1")));
        assertProblem(403, "forbidden", () -> sign(PLAN, claim("c1", CANCELED, TO_PLAN)));
        assertProblem(403, "forbidden", () -> sign(PLAN, patientPayment("p2", 5)));
        assertProblem(403, "forbidden", () -> sign(PLAN, entry("PaymentReconciliation", "p1", CANCELED)));
        write(A, claim("c1", CANCELED, TO_PLAN));
    }

    @Test
    void providerRefusesAnOfficeThatItsProfileNoLongerLists() {
        ProposalSubmitted stale = sign(OFFICE, claim("c1", ACTIVE, TO_PLAN));
        listOffice(RIVAL);

        assertThat(refusals(stale)).containsExactly(A + ": audience-unfit");
    }

    @Test
    void newOfficeGetsTheEarlierClaimsWithAHandover() {
        write(OFFICE, claim("c1", ACTIVE, TO_PLAN));
        listOffice(RIVAL);
        handOver(A, B, RIVAL, PLAN, OTHER_PLAN);
        exchangeKeys();

        assertThat(readers("Claim/c1")).containsExactly(A, OFFICE, RIVAL, PLAN);
        write(RIVAL, patientPayment("p1", 25));
        assertThat(readers("PaymentReconciliation/p1")).containsExactly(A, RIVAL, PLAN);
    }

    @Test
    void formerPlanPaysWithoutReadingTheLaterCoverage() {
        write(OFFICE, claim("c1", ACTIVE, TO_PLAN));
        handOver(A, B, OFFICE, OTHER_PLAN);
        write(OTHER_PLAN, entry("Coverage", "new", ACTIVE));

        write(PLAN, response("r1", "c1"));
        write(OFFICE, patientPayment("p1", 25));

        assertThat(readers("ClaimResponse/r1")).containsExactly(A, OFFICE, PLAN);
        assertThat(readers("PaymentReconciliation/p1")).containsExactly(A, OFFICE, PLAN);
        assertThat(readers("Coverage/new")).doesNotContain(PLAN);
    }

    @Test
    void providerWithoutOfficeOrPayerReviewsItsOwnChanges() {
        ProposalSubmitted billed = write(CLINIC, claimBy(CLINIC, "c1", ACTIVE));
        write(CLINIC, patientPayment("p1", 25));
        sign(CLINIC, patientPayment("p2", -25));

        assertThat(readers("Claim/c1")).containsExactly(CLINIC);
        assertThat(policy(billed).satisfiedBy(Set.of(id(B)))).isTrue();
        assertThat(member(B)
                        .<Boolean>read(session -> new EscrowTable(session)
                                .find(billed.proposal().id())
                                .isPresent()))
                .isTrue();
        assertThatThrownBy(() -> sign(CLINIC, patientPayment("p3", -25)))
                .hasMessageContaining("refund-exceeds-payments");
    }

    @Test
    void officeRecordsTheResponseOfAnOutsidePayer() {
        write(OFFICE, claim("c1", ACTIVE, "'insurer':{'display':'Prairie State Medicaid'}"));
        write(OFFICE, response("r1", "c1"));

        assertThat(readers("ClaimResponse/r1")).containsExactly(A, OFFICE);
    }

    @Test
    void responseThatNoProviderWouldReceiveIsRejected() {
        assertProblem(422, "provider-unknown", () -> sign(PLAN, entry("ClaimResponse", "r1", ACTIVE)));
    }

    @Test
    void visitCanReferToAnAccountThatItsReviewersCannotRead() {
        write(A, InMemoryConsortium.entry("Account", "a1", "\"status\":\"active\""));
        String visit = """
                "status":"%s","class":{"code":"AMB"},"subject":{"reference":"Patient/p1"},
                "account":[{"reference":"Account/%s"}]""";

        write(A, InMemoryConsortium.entry("Encounter", "e1", visit.formatted("arrived", "a1")));
        ProposalSubmitted corrected =
                sign(B, InMemoryConsortium.entry("Encounter", "e1", visit.formatted("finished", "a1")));
        ProposalSubmitted dangling = member(A)
                .signUnresolved(InMemoryConsortium.change(
                        card, InMemoryConsortium.entry("Encounter", "e2", visit.formatted("arrived", "a2"))));

        assertThat(readers("Account/a1")).containsExactly(A, OFFICE);
        assertThat(remarks(CLINIC, corrected)).doesNotContain("reference-unresolved");
        assertThat(remarks(CLINIC, dangling)).contains("reference-unresolved");
    }

    @Test
    void firstReplacementInKafkaWinsAlthoughTheProviderHasSignedAnother() {
        write(OFFICE, claim("c1", ACTIVE, TO_PLAN));
        ProposalSubmitted later = sign(A, claim("c2", ACTIVE, TO_PLAN, replacing("c1")));

        assertThat(refusals(sign(OFFICE, claim("c3", ACTIVE, TO_PLAN, replacing("c1")))))
                .isEmpty();
        assertThat(refusals(later)).contains(PLAN + ": replaced-twice");
    }

    @Test
    void providerDoesNotSignConcurrentRefundsInTwoRelationships() {
        billBothPlansAndTakeAPayment();

        sign(A, patientPayment("p2", "c0", -25));

        assertThat(refusals(sign(OFFICE, patientPayment("p3", -25)))).contains(A + ": refund-exceeds-payments");
    }

    @Test
    void confidentialClaimHasTheSameReadersAndPassesItsLevelOn() {
        String label = "'meta':{'security':[{'code':'R',"
                + "'system':'http://terminology.hl7.org/CodeSystem/v3-Confidentiality'}]}";
        write(OFFICE, claim("c1", ACTIVE, TO_PLAN, label));

        assertThat(write(PLAN, response("r1", "c1")).proposal().header().isConfidentialClaim())
                .isTrue();
        assertThat(readers("ClaimResponse/r1")).containsExactly(A, OFFICE, PLAN);
    }

    @Test
    void erasedSectionIsWrittenAgainUnderAnotherIndexKey() {
        Header before = write(OFFICE, claim("c1", ACTIVE, TO_PLAN)).proposal().header();

        ErasureFixture.erase(consortium, OFFICE, card, Section.BILLING);

        assertThat(readers("Claim/c1")).isEmpty();
        assertThat(write(OFFICE, claim("c2", ACTIVE, TO_PLAN))
                        .proposal()
                        .header()
                        .content()
                        .key())
                .isNotEqualTo(before.content().key());
        assertThat(readers("Claim/c2")).containsExactly(A, OFFICE, PLAN);
    }

    @Test
    void claimKeepsItsPayerUntilItIsVoided() {
        write(OFFICE, claim("c1", ACTIVE, TO_PLAN));
        String toOther = naming("insurer", OTHER_PLAN);

        assertProblem(422, "payer-unknown", () -> sign(OFFICE, claim("c1", ACTIVE, toOther)));
        assertProblem(422, "payer-unknown", () -> sign(OFFICE, claim("c2", ACTIVE, toOther, replacing("c1"))));
        assertProblem(
                422, "payers-mixed", () -> sign(OFFICE, claim("c2", ACTIVE, toOther), claim("c3", ACTIVE, TO_PLAN)));
        write(OFFICE, claim("c1", CANCELED, TO_PLAN));
        write(OFFICE, claim("c2", ACTIVE, toOther));
        assertThat(readers("Claim/c2")).containsExactly(A, OFFICE, OTHER_PLAN);
    }

    @Test
    void ofTwoConcurrentRefundsOnlyOneIsApproved() {
        write(RIVAL, claimBy(B, "other", ACTIVE, TO_PLAN));
        write(OFFICE, claim("c1", ACTIVE, TO_PLAN));
        write(OFFICE, patientPayment("p1", 25));

        assertThat(refusals(loseRace(patientPayment("p2", -25), patientPayment("p3", -25))))
                .contains(A + ": refund-exceeds-payments");
    }

    @Test
    void ofTwoConcurrentReplacementsOnlyOneIsApproved() {
        write(OFFICE, claim("c1", ACTIVE, TO_PLAN));

        ProposalSubmitted second =
                loseRace(claim("c2", ACTIVE, TO_PLAN, replacing("c1")), claim("c3", ACTIVE, TO_PLAN, replacing("c1")));

        assertThat(refusals(second)).contains(PLAN + ": replaced-twice");
    }

    @Test
    void providerChecksARefundAgainstTheClaimsToAllPayers() {
        billBothPlansAndTakeAPayment();

        write(OFFICE, patientPayment("p2", -25));

        assertProblem(422, "refund-exceeds-payments", () -> sign(A, patientPayment("p3", -25)));
        assertThat(refusals(sign(OFFICE, patientPayment("p3", -25)))).contains(A + ": refund-exceeds-payments");
    }

    @Test
    void concurrentPaymentsAreBothCommitted() {
        write(OFFICE, claim("c1", ACTIVE, TO_PLAN));

        commit(loseRace(patientPayment("p1", 10), patientPayment("p2", 15)));

        assertThat(member(PLAN).names(card)).contains("PaymentReconciliation/p1", "PaymentReconciliation/p2");
    }

    @Test
    void changeIsProposedAgainIfItsPredecessorIsRefused() {
        write(OFFICE, claim("c1", ACTIVE, TO_PLAN));
        ProposalSubmitted refused = sign(OFFICE, patientPayment("p1", -5));
        ProposalSubmitted next = sign(OFFICE, patientPayment("p2", 10));
        assertThat(refusals(refused)).isNotEmpty();
        consortium.deliver(next);
        Event refusal =
                new Event.ProposalRejected(ChangeRef.of(refused.proposal()), new Rejection.Refused(List.of(id(A))));
        consortium.reject(refused, List.of(id(A)));

        assertThat(member(OFFICE).resubmit(refusal)).isEmpty();
        commit(resubmit(
                next, new Rejection.RequirementRejected(refused.proposal().id())));
    }

    @Test
    void olderClaimIsPaidAndCorrectedInItsRelationship() {
        consortium.useRelationships(false);
        write(OFFICE, claim("c1", ACTIVE, TO_PLAN));
        consortium.useRelationships(true);

        write(PLAN, response("r1", "c1"));
        assertProblem(403, "forbidden", () -> sign(RIVAL, patientPayment("p1", 25)));
        assertProblem(403, "forbidden", () -> sign(RIVAL, claim("c1", CANCELED, TO_PLAN)));
        write(OFFICE, claim("c1", CANCELED, TO_PLAN));

        assertThat(readers("ClaimResponse/r1")).containsExactly(A, OFFICE, PLAN);
        assertThat(readers("Claim/c1")).containsExactly(A, OFFICE, PLAN);
    }

    @Test
    void memberRecoversItsClaimsAfterLosingItsDatabase() throws Exception {
        write(OFFICE, claim("c1", ACTIVE, TO_PLAN));
        write(RIVAL, claimBy(B, "c2", ACTIVE, TO_PLAN));
        write(PLAN, response("r1", "c1"));

        consortium.loseDatabase(OFFICE, ledger);
        exchangeKeys();

        assertThat(member(OFFICE).names(card)).containsExactlyInAnyOrder("Patient/p1", "Claim/c1", "ClaimResponse/r1");
    }

    /** The hospital and its office sign at once, and the hospital wins. Returns the office's second attempt. */
    private ProposalSubmitted loseRace(Content.Entry ofHospital, Content.Entry ofOffice) {
        ProposalSubmitted winner = sign(A, ofHospital);
        ProposalSubmitted loser = sign(OFFICE, ofOffice);
        assertThat(loser.proposal().header().relationshipTouch())
                .isEqualTo(winner.proposal().header().relationshipTouch());
        commit(winner);
        return resubmit(loser, new Rejection.Stale(winner.proposal().id()));
    }

    private ProposalSubmitted resubmit(ProposalSubmitted failed, Rejection rejection) {
        Event outcome = new Event.ProposalRejected(ChangeRef.of(failed.proposal()), rejection);
        Stream.of(A, PLAN)
                .forEach(
                        reviewer -> member(reviewer).run(session -> new ProposalTable(session).recordOutcome(outcome)));
        List<ProposalSubmitted> again = member(OFFICE).resubmit(outcome);
        assertThat(again).hasSize(1);
        return again.getFirst();
    }

    private void billBothPlansAndTakeAPayment() {
        String service = "'item':[{'sequence':1,'servicedDate':'2026-01-02',"
                + "'productOrService':{'coding':[{'code':'99213'}]}}]";
        write(OFFICE, claim("c0", ACTIVE, naming("insurer", OTHER_PLAN), service));
        write(OFFICE, claim("c1", ACTIVE, TO_PLAN, service));
        write(OFFICE, patientPayment("p1", "c0", 25));
    }

    private List<String> remarks(String reviewer, ProposalSubmitted change) {
        ReviewResponse.Approval approval =
                (ReviewResponse.Approval) member(reviewer).receive(change).orElseThrow();
        return approval.remarks().stream().map(ReviewFinding::code).toList();
    }

    private void listOffice(String office) {
        Content.Entry profile =
                InMemoryConsortium.entry(ProfileResource.TYPE, ProfileResource.idOf(id(A)), """
                "name":"Profile","extension":[{"url":"https://countersign.health/profile",
                  "extension":[{"url":"office","valueString":"%s"}]}]""".formatted(office));
        commit(member(A).sign(InMemoryConsortium.opening(CardId.directoryOf(id(A)), Parties.ALL, profile)));
    }
}
