package health.countersign.member.restriction;

import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.domain.Citation;
import health.countersign.domain.DisclosableField;
import health.countersign.domain.Event.ProposalSubmitted;
import health.countersign.domain.Header;
import health.countersign.domain.Organization;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Role;
import health.countersign.fhir.value.FhirReference;
import health.countersign.member.InMemoryConsortium;
import health.countersign.member.citation.CitationProofIssuer;
import health.countersign.member.citation.CitedContentCache;
import health.countersign.member.relationship.FirstAuthorFinder;
import health.countersign.rules.resource.MemberReferenceResolver;
import health.countersign.store.content.Content;
import health.countersign.store.ledger.PartialCardTable;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that competitors cannot change each other's claims and Coverage resources, even without relationships. */
@Tag("campaign")
class OwnershipTest extends ClaimTestBase {
    private static final String RIVAL = "rival-office";
    private static final String ACTIVE = "'status':'active'";
    private static final String DRAFT = "'status':'draft'";
    private static final String CANCELED = "'status':'cancelled'";
    private static final String VISIT = "'item':[{'sequence':1,'encounter':[{'reference':'Encounter/e1'}]}]";
    private static final String CLAIM_FOREIGN = "claim-foreign";
    private static final String COVERAGE_FOREIGN = "coverage-foreign";

    @BeforeEach
    void addSecondOffice() throws Exception {
        consortium.useRelationships(false);
        Organization keys = consortium.newcomer(RIVAL);
        Organization rival = new Organization(keys.id(), RIVAL, Set.of(Role.BILLING), keys.keys());
        consortium.amend(members -> Stream.concat(members, Stream.of(rival)));
        open(A, B, CLINIC, OFFICE, RIVAL, INSURER, SECOND);
    }

    @Test
    void anotherOfficeCannotVoidReplaceOrPayAClaim() {
        billVisit();
        String prior = "'related':[{'claim':{'reference':'Claim/c1'},'relationship':{'coding':[{'code':'prior'}]}}]";

        assertRefused(RIVAL, entry("Claim", "c2", ACTIVE, insurer(INSURER), prior), CLAIM_FOREIGN);
        assertRefused(RIVAL, entry("Claim", "c1", CANCELED, insurer(INSURER)), CLAIM_FOREIGN);
        assertRefused(RIVAL, payment(ACTIVE), CLAIM_FOREIGN);
    }

    @Test
    void anotherOfficeCannotCancelOrMoveAPayment() {
        billVisit();
        write(OFFICE, payment(ACTIVE));

        assertRefused(RIVAL, entry("PaymentNotice", "n1", CANCELED), CLAIM_FOREIGN);
    }

    @Test
    void onlyThePracticeThatRecordedTheVisitRecordsMoney() {
        billVisit();
        write(A, entry("PaymentNotice", "n0", ACTIVE, "'request':{'reference':'Claim/c1'}"));

        assertRefused(CLINIC, payment(ACTIVE), CLAIM_FOREIGN);
    }

    @Test
    void providerKeepsItsPartAfterAnotherHospitalHasCorrectedTheVisit() {
        write(A, visit("arrived"));
        write(B, visit("finished"));
        writeCitingClaim(insurer(INSURER));
        write(A, entry("PaymentNotice", "n0", ACTIVE, "'request':{'reference':'Claim/c1'}"));

        ProposalSubmitted foreign = member(CLINIC).sign(update(CLINIC, payment(ACTIVE)));
        assertThat(refusal(A, foreign)).containsExactly(CLAIM_FOREIGN);
        assertThat(refusal(INSURER, foreign)).isEmpty();
    }

    @Test
    void hospitalThatCorrectedTheVisitNeitherChoosesThePayerNorHasAPart() {
        writeProfile(B, accepted(SECOND, "payerId", "70009"));
        write(A, visit("arrived"));
        write(B, visit("finished"));

        assertThat(readers(writeCitingClaim("'insurer':{'identifier':{'value':'70009'}}")))
                .doesNotContain(SECOND);
        assertThat(refusal(A, member(B).sign(update(B, payment(ACTIVE))))).containsExactly(CLAIM_FOREIGN);
    }

    @Test
    void reviewerWithoutTheFullHistoryDoesNotTakeALaterAuthorForTheFirst() {
        write(A, visit("arrived"));
        ProposalSubmitted correction = write(B, visit("finished"));
        Header header = correction.proposal().header();

        CompletableFuture<Boolean> isCreation = member(CLINIC).database().write(session -> {
            new PartialCardTable(session).add(card, PartialCardTable.Cause.HISTORY_NOT_SHARED);
            return new FirstAuthorFinder(session).isCreation(header);
        });

        assertThat(isCreation.join()).isFalse();
    }

    @Test
    void onlyOfficeOfACardHasNoPartIfTheConsortiumHasAnother() {
        open(A, B, RIVAL, INSURER);
        write(A, entry("Claim", "c1", ACTIVE, insurer(INSURER)));

        assertThat(refusal(B, member(RIVAL).sign(update(RIVAL, payment(ACTIVE)))))
                .containsExactly(CLAIM_FOREIGN);
    }

    @Test
    void providerThatAClaimNamesHasAPart() {
        write(OFFICE, entry("Claim", "c1", ACTIVE, insurer(INSURER), "'provider':" + reference(CLINIC)));

        write(CLINIC, payment(ACTIVE));
    }

    @Test
    void officeInTheProvidersProfileTakesOverItsClaims() {
        billVisit();
        writeProfile(A, ownProfile("office", RIVAL));

        write(RIVAL, payment(ACTIVE));
        write(RIVAL, entry("Claim", "c1", CANCELED, insurer(INSURER)));
    }

    @Test
    void onlyOfficeOfTheConsortiumWorksOnTheProvidersClaims() {
        consortium.amend(
                members -> members.filter(member -> !member.id().value().equals(RIVAL)));
        open(A, B, OFFICE, INSURER);
        write(A, entry("Claim", "c1", ACTIVE, insurer(INSURER)));

        write(OFFICE, entry("Claim", "c1", CANCELED, insurer(INSURER)));
        write(A, payment(ACTIVE));
    }

    @Test
    void anotherInsurerCannotCancelAResponseThatItReads() {
        String request = "'request':{'reference':'Claim/c1'}";
        setRoleOfSecondInsurer(Role.BILLING);
        write(OFFICE, claim("c1", INSURER));
        write(INSURER, entry("ClaimResponse", "r1", ACTIVE, request));
        setRoleOfSecondInsurer(Role.INSURANCE);

        ProposalSubmitted foreign =
                member(SECOND).sign(update(SECOND, entry("ClaimResponse", "r1", CANCELED, request)));

        assertThat(refusal(B, foreign)).containsExactly(CLAIM_FOREIGN);
    }

    private void setRoleOfSecondInsurer(Role role) {
        consortium.amend(members -> members.map(member -> member.id().value().equals(SECOND)
                ? new Organization(member.id(), member.name(), Set.of(role), member.keys())
                : member));
    }

    @ParameterizedTest
    @ValueSource(strings = {"{'display':'Unknown Plan'}", "{'identifier':{'value':'insurer'}}"})
    void anotherInsurerCannotChangeACoverage(String payor) {
        String payors = "'payor':[" + payor + "]";
        write(INSURER, entry("Coverage", "plan", ACTIVE, payors));
        write(INSURER, entry("Coverage", "plan", ACTIVE, payors, "'subscriberId':'M1'"));

        assertRefused(SECOND, entry("Coverage", "plan", CANCELED, payor(SECOND)), COVERAGE_FOREIGN);
    }

    @Test
    void onlyTheNamedPayorConfirmsAPresentedCard() {
        write(A, entry("Coverage", "first", DRAFT, payor(INSURER)));
        write(A, entry("Coverage", "second", DRAFT, payor(SECOND)));
        write(A, entry("Coverage", "outside", DRAFT, "'payor':[{'display':'Medicaid'}]"));

        write(SECOND, entry("Coverage", "second", ACTIVE, payor(SECOND)));
        assertRefused(SECOND, entry("Coverage", "first", ACTIVE, payor(SECOND)), COVERAGE_FOREIGN);
        assertRefused(SECOND, entry("Coverage", "outside", ACTIVE, payor(SECOND)), COVERAGE_FOREIGN);
    }

    @Test
    void insurerRecordsACompetitorsCoverageOnlyAsADraft() {
        write(SECOND, entry("Coverage", "other", DRAFT, payor(INSURER)));
        write(SECOND, entry("Coverage", "other", DRAFT, payor(INSURER), "'subscriberId':'M1'"));
        write(INSURER, entry("Coverage", "other", ACTIVE, payor(INSURER)));

        assertRefused(SECOND, entry("Coverage", "invented", ACTIVE, payor(INSURER)), COVERAGE_FOREIGN);
    }

    /** Checks a reviewer that reads visits, and the two kinds of reviewer that do not. */
    private void assertRefused(String author, Content.Entry entry, String reason) {
        ProposalSubmitted change = member(author).sign(update(author, entry));
        assertThat(List.of(B, OFFICE, INSURER))
                .allSatisfy(reviewer -> assertThat(refusal(reviewer, change)).containsExactly(reason));
    }

    private void billVisit() {
        write(A, visit("finished"));
        writeCitingClaim(insurer(INSURER));
    }

    private ProposalSubmitted writeCitingClaim(String payer) {
        Citation citation = member(A)
                .read(session -> new CitationProofIssuer(
                                member(A).self(), session, new CitedContentCache(), InMemoryConsortium.NOW)
                        .cite(
                                card,
                                new OrganizationId(OFFICE),
                                FhirReference.of("Encounter/e1"),
                                Set.of(DisclosableField.TYPE, DisclosableField.ID)));
        return write(
                OFFICE,
                update(OFFICE, entry("Claim", "c1", ACTIVE, VISIT, payer)).withCitations(List.of(citation)));
    }

    private static Content.Entry visit(String status) {
        return entry("Encounter", "e1", "'status':'%s','subject':{'reference':'Patient/p1'}".formatted(status));
    }

    private static Content.Entry payment(String status) {
        return entry("PaymentNotice", "n1", status, "'request':{'reference':'Claim/c1'},'amount':{'value':10}");
    }

    private static String payor(String member) {
        return "'payor':[" + reference(member) + "]";
    }

    private static String reference(String member) {
        return "{'identifier':{'system':'%s','value':'%s'}}".formatted(MemberReferenceResolver.SYSTEM, member);
    }
}
