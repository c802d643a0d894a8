package health.countersign.claims.account;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import health.countersign.accounts.account.PostingType;
import health.countersign.claims.patient.PatientClaims;
import health.countersign.domain.CardId;
import health.countersign.domain.Citation;
import health.countersign.domain.DisclosableField;
import health.countersign.domain.Event.ProposalSubmitted;
import health.countersign.domain.Header;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.ResolvedPolicy;
import health.countersign.fhir.value.FhirReference;
import health.countersign.member.InMemoryConsortium;
import health.countersign.member.access.ResourceAccessPolicy;
import health.countersign.member.card.RestrictedEntryAccess;
import health.countersign.member.citation.CitationProofIssuer;
import health.countersign.member.citation.CitedContentCache;
import health.countersign.member.identity.LocalMember;
import health.countersign.member.restriction.RestrictionChangeProposer;
import health.countersign.member.restriction.RestrictionFixtures;
import health.countersign.platform.auth.Caller;
import health.countersign.platform.auth.SmartScopeOperation;
import health.countersign.store.content.Content;
import health.countersign.store.entry.ResourceRepository;
import health.countersign.store.ledger.MissingContentTable;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that a paused card accepts the responses and payments for its earlier claims, and nothing else. */
@Tag("campaign")
class PausedCardSettlementTest extends BillingTestBase {
    private static final String PAUSED = "sharing-paused";
    private static final String ACTIVE = "'status':'active'";

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void claimIsPaidAfterAnOptOutAndOnlyItsKeepersCanDecryptThePayments(boolean hasRelationships) {
        consortium.useRelationships(hasRelationships);
        billVisitAndOptOut();
        assertThat(claimStates(OFFICE)).containsExactly("c1 submitted");

        assertThat(List.of(write(INSURER, response("c1", 100)), write(OFFICE, notice("c1")), write(A, appeal())))
                .allSatisfy(change -> assertThat(readers(change)).containsExactly(A, OFFICE, INSURER));

        assertThat(List.of(A, OFFICE, INSURER))
                .allSatisfy(member -> assertThat(claimStates(member)).containsExactly("c1 paid"));
        assertThat(claimStates(B)).isEmpty();
    }

    @Test
    void approvalsOfTheHeaderAloneDoNotCommitASettlement() {
        billVisitAndOptOut();

        Header payment =
                member(INSURER).sign(update(INSURER, notice("c1"))).proposal().header();

        ResolvedPolicy policy = member(A).self().epoch().resolve(payment);
        assertThat(policy.satisfiedBy(Set.of(new OrganizationId(B), new OrganizationId(SECOND))))
                .isFalse();
        assertThat(policy.satisfiedBy(Set.of(new OrganizationId(A), new OrganizationId(SECOND))))
                .isTrue();
    }

    @Test
    void otherProviderGetsTheSettlementsOnlyAfterThePause() {
        consortium.useRelationships(false);
        billVisitAndOptOut();
        ProposalSubmitted response = write(INSURER, response("c1", 100));

        exchangeKeys();
        assertThat(canDecrypt(B, response)).isFalse();
        assertThat(mayRead(B, response, InMemoryConsortium.NOW)).isFalse();
        assertThat(List.of(isCompleteForPatient(A), isCompleteForPatient(B))).containsExactly(true, false);

        write(A, RestrictionFixtures.optOut("inactive"));
        exchangeKeys();
        assertThat(claimStates(B)).containsExactly("c1 paid");
        assertThat(canDecrypt(SECOND, response)).isFalse();
    }

    @Test
    void otherProviderRequestsTheSettlementsWhenThePeriodOfTheRestrictionEnds() {
        consortium.useRelationships(false);
        billVisit();
        String untilTomorrow = "\"type\":\"deny\",\"period\":{\"end\":\"2026-03-02T12:00:00Z\"}";
        write(A, RestrictionFixtures.consent("opt-out", "active", "OPTOUT", untilTomorrow));
        ProposalSubmitted response = write(INSURER, response("c1", 100));
        Instant later = InMemoryConsortium.NOW.plus(Duration.ofDays(2));

        assertThat(requestsAt(B, response, InMemoryConsortium.NOW)).isFalse();
        assertThat(requestsAt(B, response, later)).isTrue();
        assertThat(mayRead(B, response, later)).isTrue();
        assertThat(requestsAt(SECOND, response, later)).isFalse();
    }

    @Test
    void excludedKeeperCannotReplaceAnotherOrganizationsPaymentOfAnInvoice() {
        consortium.useRelationships(false);
        open(A, B, OFFICE, INSURER);
        write(B, bill("c1", INSURER));
        write(OFFICE, entry("Invoice", "i1", ACTIVE));
        write(OFFICE, entry("PaymentNotice", "n1", ACTIVE, "'request':{'reference':'Invoice/i1'}"));
        write(A, RestrictionFixtures.exclusion("active", B));

        assertRejected(B, update(B, notice("c1")), PAUSED);
    }

    @Test
    void excludedPartyThatDoesNotKeepTheClaimCannotDecryptItsPayment() {
        consortium.useRelationships(false);
        open(A, B, OFFICE, INSURER);
        write(A, bill("c1", INSURER));
        write(B, bill("c2", INSURER));
        write(A, RestrictionFixtures.exclusion("active", B));

        assertThat(readers(write(INSURER, response("c1", 100)))).containsExactly(A, OFFICE, INSURER);
        assertThat(claimStates(B)).containsExactly("c2 submitted");
        assertThat(readers(write(INSURER, response("c2", 100)))).containsExactly(A, B, OFFICE, INSURER);
        assertThat(claimStates(B)).containsExactly("c2 paid");
    }

    @Test
    void settlementWaitsForAPendingRemoval() {
        open(A, B, CLINIC, OFFICE, INSURER);
        write(OFFICE, bill("c1", INSURER));
        write(A, RestrictionFixtures.exclusion("active", B));

        assertThatThrownBy(() -> member(INSURER).sign(update(INSURER, response("c1", 100))))
                .hasStackTraceContaining("is being removed from the card");
    }

    @Test
    void authorsRejectEverythingElse() {
        consortium.useRelationships(false);
        billVisitAndOptOut();
        String note = "'contained':[{'resourceType':'Condition','id':'d1'}]";
        String unknown = "'detail':[{'request':{'reference':'Claim/c1'}},{'request':{'identifier':{'value':'x'}}}]";

        assertRejected(OFFICE, update(OFFICE, bill("c2", INSURER)), PAUSED);
        assertRejected(OFFICE, update(OFFICE, bill("c1", INSURER, "'status':'cancelled'")), PAUSED);
        assertRejected(OFFICE, InMemoryConsortium.change(card, notice("c1"), entry("Account", "i1", ACTIVE)), PAUSED);
        assertRejected(OFFICE, update(OFFICE, notice("c1", note)), PAUSED);
        assertRejected(INSURER, update(INSURER, entry("PaymentReconciliation", "k1", unknown)), PAUSED);
        assertRejected(INSURER, update(INSURER, entry("Coverage", "k1", ACTIVE)), PAUSED);
        assertRejected(SECOND, update(SECOND, response("c1", 100)), PAUSED);
        assertRejected(B, update(B, notice("c1")), PAUSED);
        assertRejected(A, update(A, InMemoryConsortium.observation("o1", "final")), PAUSED);
    }

    @Test
    void relationshipAcceptsNothingButSettlementsEither() {
        billVisit();
        ProposalSubmitted claim = member(OFFICE).sign(update(OFFICE, bill("c2", INSURER, BY_HOSPITAL)));
        write(A, RestrictionFixtures.optOut("active"));

        assertThat(refusal(INSURER, claim)).containsExactly("restriction-violated");
        assertRejected(OFFICE, update(OFFICE, bill("c3", INSURER, BY_HOSPITAL)), PAUSED);
        assertRejected(OFFICE, update(OFFICE, bill("c1", INSURER, "'status':'cancelled'")), PAUSED);
        assertRejected(
                OFFICE, update(OFFICE, notice("c1", "'contained':[{'resourceType':'Condition','id':'d1'}]")), PAUSED);
    }

    @Test
    void contentReviewersRefuseWhatIsNotASettlement() {
        consortium.useRelationships(false);
        billVisit();
        ProposalSubmitted claim = member(OFFICE).sign(update(OFFICE, bill("c2", INSURER)));
        ProposalSubmitted foreign = member(B).sign(update(B, notice("c1")));
        write(A, RestrictionFixtures.optOut("active"));

        assertThat(refusal(INSURER, claim)).containsExactly("restriction-violated");
        assertThat(refusal(INSURER, foreign)).contains("restriction-violated");
    }

    @Test
    void claimsWithDifferentKeepersNeedSeparateChanges() {
        consortium.useRelationships(false);
        billVisit();
        write(B, bill("c2", INSURER));
        write(A, RestrictionFixtures.optOut("active"));

        assertRejected(INSURER, InMemoryConsortium.change(card, response("c1", 100), response("c2", 100)), PAUSED);
    }

    @Test
    void claimThatNoOtherPartyKeepsCannotBeSettledAndIsFlagged() {
        consortium.useRelationships(false);
        open(A, B, OFFICE, INSURER, SECOND);
        write(A, bill("c1", A));
        write(A, RestrictionFixtures.optOut("active"));

        assertRejected(A, update(A, notice("c1")), PAUSED);
        assertThat(claimStates(A)).containsExactly("c1 submitted incomplete");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void responseToAConfidentialClaimStaysConfidential(boolean hasRelationships) {
        consortium.useRelationships(hasRelationships);
        open(A, B, OFFICE, INSURER, SECOND);
        write(A, RestrictionFixtures.labeled("R", bill("c1", INSURER)));
        write(A, RestrictionFixtures.optOut("active"));

        ProposalSubmitted response = write(INSURER, response("c1", 100));

        assertThat(response.proposal().header().isConfidentialClaim()).isTrue();
        assertThat(readers(response)).containsExactly(A, OFFICE, INSURER);
        assertThat(claimStates(OFFICE)).isEqualTo(hasRelationships ? List.of("c1 paid") : List.of());
    }

    @Test
    void claimOnALinkedCardIsSettled() {
        open(A, B, OFFICE, INSURER);
        write(OFFICE, bill("c1", INSURER));
        CardId first = card;
        openLinked(A, B, OFFICE, INSURER);
        write(A, RestrictionFixtures.optOut("active"));

        assertThat(readers(write(INSURER, response("c1", 100)))).containsExactly(OFFICE, INSURER);
        card = first;
        assertThat(claimStates(OFFICE)).containsExactly("c1 paid");
    }

    private void billVisitAndOptOut() {
        billVisit();
        write(A, RestrictionFixtures.optOut("active"));
    }

    private void billVisit() {
        open(A, B, OFFICE, INSURER, SECOND);
        write(A, entry("Encounter", "v1", "'status':'finished'", "'subject':{'reference':'Patient/p1'}"));
        Citation visit = member(A)
                .read(session -> new CitationProofIssuer(
                                member(A).self(), session, new CitedContentCache(), InMemoryConsortium.NOW)
                        .cite(
                                card,
                                new OrganizationId(OFFICE),
                                FhirReference.of("Encounter/v1"),
                                Set.of(DisclosableField.TYPE, DisclosableField.ID)));
        Content.Entry claim = bill("c1", INSURER, ACTIVE, "'item':[{'encounter':[{'reference':'Encounter/v1'}]}]");
        write(OFFICE, update(OFFICE, claim).withCitations(List.of(visit)));
    }

    private static Content.Entry notice(String claim, String... fields) {
        String payment = "'status':'active','request':{'reference':'Claim/%s'},'amount':{'value':10}".formatted(claim);
        return entry(
                "PaymentNotice",
                "n1",
                Stream.concat(Stream.of(payment), Stream.of(fields)).toArray(String[]::new));
    }

    private static Content.Entry appeal() {
        return entry(
                "PaymentReconciliation",
                "a1",
                ACTIVE,
                "'detail':[{'request':{'reference':'Claim/c1'},'type':{'coding':[{'system':'%s','code':'appeal'}]}}]"
                        .formatted(PostingType.SYSTEM));
    }

    /** Runs an organization's due checks of restrictions, and returns whether it then requests a change. */
    private boolean requestsAt(String organization, ProposalSubmitted change, Instant now) {
        var proposer = new RestrictionChangeProposer(member(organization).self(), null, null, InstantSource.fixed(now));
        return member(organization).write(session -> {
            assertThat(proposer.signDueChanges(session)).isEmpty();
            return new MissingContentTable(session).contains(change.proposal().id());
        });
    }

    private boolean mayRead(String requester, ProposalSubmitted change, Instant now) {
        return member(A)
                .read(session -> new RestrictedEntryAccess(member(A).self(), session)
                        .mayRead(change.proposal(), new OrganizationId(requester), now));
    }

    private boolean isCompleteForPatient(String party) {
        LocalMember self = member(party).self();
        return member(party).read(session -> {
            ResourceRepository resources = new ResourceRepository(session);
            String id = resources.ofCard(card, "Patient").get(0).name();
            Caller patient = new Caller(self.id(), Set.of("patient/*.rs"), "ann", Optional.of(id), Instant.now());
            return PatientClaims.of(
                            self.epoch(), ResourceAccessPolicy.of(resources, patient, SmartScopeOperation.READ), card)
                    .isComplete();
        });
    }
}
