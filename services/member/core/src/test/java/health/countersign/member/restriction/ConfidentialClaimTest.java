package health.countersign.member.restriction;

import static health.countersign.member.restriction.RestrictionFixtures.labeled;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import health.countersign.domain.ChangeRef;
import health.countersign.domain.Citation;
import health.countersign.domain.Confidentiality;
import health.countersign.domain.DisclosableField;
import health.countersign.domain.EndorsementPolicyResolver;
import health.countersign.domain.Event;
import health.countersign.domain.Event.ProposalSubmitted;
import health.countersign.domain.Header;
import health.countersign.domain.Organization;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.ResolvedPolicy;
import health.countersign.domain.Role;
import health.countersign.fhir.value.FhirReference;
import health.countersign.fhir.value.OriginalLinks;
import health.countersign.member.InMemoryConsortium;
import health.countersign.member.billing.BilledCare;
import health.countersign.member.billing.ConfidentialCare;
import health.countersign.member.billing.RestrictedCareBillingPolicy;
import health.countersign.member.citation.CitationProofIssuer;
import health.countersign.member.citation.CitedContentCache;
import health.countersign.member.citation.ClaimCheck;
import health.countersign.member.citation.ClaimedFacts;
import health.countersign.member.citation.RestrictedFactMatcher;
import health.countersign.member.submit.Submission;
import health.countersign.store.content.Content;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.ledger.MissingContentTable;
import health.countersign.store.proposal.AutoResubmissionTable;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests who reads and approves a confidential claim and the entries that belong to it. */
@Tag("campaign")
class ConfidentialClaimTest extends ClaimTestBase {
    private static final String ACTIVE = "'status':'active'";
    private static final String NUMBER = "{'system':'urn:claims','value':'17'}";
    private static final String VISIT = "'item':[{'sequence':1,'encounter':[{'reference':'Encounter/e1'}]}]";
    private static final String ICD = "http://hl7.org/fhir/sid/icd-10-cm";

    @Test
    void claimForARestrictedVisitIsReadByTheHospitalItsOfficeAndThePayer() {
        ProposalSubmitted claim = billRestrictedVisit();

        assertThat(readers(claim)).containsExactly(A, OFFICE, INSURER);
        assertThat(claim.proposal().header().audience().orElseThrow().level())
                .isEqualTo(Confidentiality.VERY_RESTRICTED);
        List<?> missing = member(B).read(session -> new MissingContentTable(session).of(card));
        assertThat(missing).isEmpty();
    }

    @Test
    void responsesPaymentsAndVoidsInheritTheAudience() {
        billRestrictedVisit();
        String byNumber = "'request':{'identifier':" + NUMBER + "}";

        assertThat(List.of(
                        write(INSURER, aboutClaim("ClaimResponse")),
                        write(OFFICE, entry("PaymentNotice", "n1", ACTIVE, byNumber, "'amount':{'value':10}")),
                        write(OFFICE, entry("Claim", "c1", "'status':'cancelled'", insurer(INSURER)))))
                .allSatisfy(change -> assertThat(readers(change)).containsExactly(A, OFFICE, INSURER));
    }

    @Test
    void secondaryClaimGoesToItsOwnPayerOnly() {
        billRestrictedVisit();

        assertThat(readers(write(OFFICE, cited(entry("Claim", "c2", ACTIVE, VISIT, insurer(SECOND))))))
                .containsExactly(A, OFFICE, SECOND);
    }

    @Test
    void sameCareCannotBeBilledAgain() {
        billRestrictedVisit();
        ProposalSubmitted again = member(OFFICE).sign(cited(entry("Claim", "c2", ACTIVE, VISIT, insurer(INSURER))));

        assertThat(refusal(INSURER, again)).contains("billed-twice");
    }

    @Test
    void billerThatCannotReadTheClaimCannotBillItsCareAgain() {
        open(A, B, OFFICE, INSURER);
        write(A, entry("Encounter", "e1", "'status':'finished','subject':{'reference':'Patient/p1'}"));
        write(OFFICE, cited(labeled("R", entry("Claim", "c1", ACTIVE, VISIT, insurer(INSURER)))));

        ProposalSubmitted again = member(B).sign(cited(entry("Claim", "c2", ACTIVE, VISIT, insurer(INSURER))));

        assertThat(refusal(INSURER, again)).contains("billed-twice");
        assertThat(refusal(OFFICE, again)).contains("billed-twice");
        assertThat(member(A).self().epoch().resolve(again.proposal().header()).satisfiedBy(ids(A, CLINIC, SECOND)))
                .isFalse();
    }

    @Test
    void confidentialClaimCannotRepeatAnOrdinaryOne() {
        open(A, B, OFFICE, INSURER);
        write(A, entry("Encounter", "e1", "'status':'finished','subject':{'reference':'Patient/p1'}"));
        write(OFFICE, cited(entry("Claim", "c1", ACTIVE, VISIT, insurer(INSURER))));

        ProposalSubmitted again =
                member(OFFICE).sign(cited(labeled("R", entry("Claim", "c2", ACTIVE, VISIT, insurer(INSURER)))));

        assertThat(refusal(INSURER, again)).contains("billed-twice");
    }

    @Test
    void laterPartyGetsNoVersionOfAPayerRestrictedClaimThatBecameConfidential() {
        consortium.useRelationships(false);
        open(A, B, OFFICE, INSURER, SECOND);
        ProposalSubmitted shared = write(OFFICE, InMemoryConsortium.change(card, claimOver(1), claimOver(2)));
        ProposalSubmitted single = write(OFFICE, claimOver(3));
        write(OFFICE, marked(OFFICE, claimOver(1), true));
        write(OFFICE, marked(OFFICE, claimOver(3), true));
        write(A, handover(A, true, A, B, CLINIC, OFFICE, INSURER, SECOND));
        exchangeKeys();
        exchangeKeys();

        List<String> stored = member(CLINIC)
                .read(session -> session.list("SELECT id FROM entries WHERE type = 'Claim'", row -> row.getString(1)));
        List<?> missing = member(CLINIC).read(session -> new MissingContentTable(session).of(card));
        assertThat(List.of(shared, single))
                .allMatch(change -> change.proposal().header().isPayerRestricted());
        assertThat(stored).containsExactly("c2");
        assertThat(missing).isEmpty();
    }

    @Test
    void claimWithTheNumberOfAConfidentialAuthorizationOnALinkedCardIsConfidential() {
        open(A, B, OFFICE, INSURER);
        write(OFFICE, labeled("R", entry("Claim", "c1", "'use':'preauthorization'", insurer(INSURER))));
        write(INSURER, entry("ClaimResponse", "r1", "'request':{'reference':'Claim/c1'},'preAuthRef':'PA7'"));
        openLinked(A, B, OFFICE, INSURER);
        String authorized = "'insurance':[{'sequence':1,'focal':true,'preAuthRef':['PA7']}]";

        ProposalSubmitted claim =
                member(OFFICE).sign(update(OFFICE, entry("Claim", "c2", authorized, insurer(INSURER))));

        assertThat(claim.proposal().header().isConfidentialClaim()).isTrue();
    }

    @Test
    void chargeForARestrictedVisitIsReadByTheHospitalAndItsOffice() {
        open(A, B, OFFICE, INSURER);
        write(A, labeled("R", entry("Encounter", "e1", "'status':'finished','subject':{'reference':'Patient/p1'}")));

        assertThat(readers(write(A, charge("'context':{'reference':'Encounter/e1'}"))))
                .containsExactly(A, OFFICE);
    }

    @Test
    void labeledChargeOfTheOfficeIsReadByTheOnlyHospitalThatWroteToTheCard() {
        consortium.useRelationships(false);
        open(A, B, OFFICE, INSURER);

        assertThat(readers(write(OFFICE, labeled("R", charge("'code':{'text':'x'}")))))
                .containsExactly(A, OFFICE);
    }

    @Test
    void labeledChargeOfTheOfficeIsRejectedIfEitherHospitalMayHaveTreated() {
        consortium.useRelationships(false);
        open(A, B, OFFICE, INSURER);
        write(B, entry("Encounter", "e1", "'status':'finished','subject':{'reference':'Patient/p1'}"));

        assertRejected(OFFICE, marked(OFFICE, charge("'code':{'text':'x'}"), true), "policy-unsatisfiable");
    }

    @Test
    void doubtfulChargeWithoutABillingOfficeIsApprovedByTheAuthorOfTheRestrictedEntries() {
        consortium.useRelationships(false);
        open(A, B, CLINIC, INSURER);
        writeRestrictedDiagnosis(ICD, "F11.20");
        Content.Entry charge = charge("'code':{'text':'x'}");

        assertRejected(B, marked(B, charge, true), "policy-unsatisfiable");
        assertThat(readers(write(B, marked(B, charge, false)))).containsExactly(A, B);
    }

    @Test
    void labeledChargeWithoutAKnownProviderStaysWithItsOffice() {
        open(A, B, OFFICE, INSURER);

        assertThat(readers(write(OFFICE, labeled("R", charge("'code':{'text':'x'}")))))
                .containsExactly(OFFICE);
    }

    private static Content.Entry claimOver(int total) {
        return entry("Claim", "c" + total, "'total':{'value':%d}".formatted(total), insurer(INSURER));
    }

    private static Content.Entry charge(String field) {
        return entry("ChargeItem", "i1", "'status':'billable','subject':{'reference':'Patient/p1'}", field);
    }

    private Submission marked(String author, Content.Entry entry, boolean certain) {
        ConfidentialCare care = new ConfidentialCare(Confidentiality.RESTRICTED, Set.of(), certain);
        return update(author, entry).withCare(new BilledCare(List.of(), Map.of(entry.name(), care)));
    }

    @Test
    void headerApprovalsAloneDoNotCommitAPayersPayment() {
        consortium.useRelationships(false);
        billRestrictedVisit();
        Header payment = write(INSURER, aboutClaim("PaymentNotice")).proposal().header();
        ResolvedPolicy policy = new EndorsementPolicyResolver(member(A).self().epoch()).resolve(payment);

        assertThat(policy.satisfiedBy(ids(B, CLINIC, SECOND))).isFalse();
        assertThat(policy.satisfiedBy(ids(B, OFFICE, SECOND))).isTrue();
    }

    @Test
    void reviewersRefuseAnAudienceWithAnOutsider() {
        consortium.useRelationships(false);
        open(A, B, OFFICE, INSURER);
        ProposalSubmitted honest = member(OFFICE).sign(update(OFFICE, labeled("R", claim("c1", INSURER))));

        assertThat(refusal(B, withAudience(OFFICE, honest, OFFICE, CLINIC, INSURER)))
                .contains("audience-unfit");
    }

    @Test
    void changeMustNotMixConfidentialAndOrdinaryClaims() {
        open(A, B, OFFICE, INSURER);

        assertRejected(
                OFFICE,
                InMemoryConsortium.change(card, labeled("R", claim("c1", INSURER)), claim("c2", INSURER)),
                "labels-mixed");
    }

    @Test
    void resubmittedClaimKeepsItsAudience() {
        open(A, B, OFFICE, INSURER);
        ConfidentialCare care = new ConfidentialCare(Confidentiality.RESTRICTED, ids(A), false);
        ProposalSubmitted first = member(OFFICE)
                .sign(update(OFFICE, entry("Claim", "c1", BY_HOSPITAL, insurer(INSURER)))
                        .withCare(new BilledCare(List.of(), Map.of("Claim/c1", care))));
        member(OFFICE)
                .run(session ->
                        new AutoResubmissionTable(session).add(first.proposal().id(), Duration.ofHours(1)));

        assertThat(member(OFFICE)
                        .resubmit(new Event.ProposalExpired(ChangeRef.of(first.proposal()), InMemoryConsortium.NOW)))
                .singleElement()
                .satisfies(second -> assertThat(second.proposal()
                                .header()
                                .audience()
                                .orElseThrow()
                                .members())
                        .containsExactlyInAnyOrderElementsOf(ids(A, OFFICE, INSURER)));
    }

    @ParameterizedTest
    @CsvSource({
        "icd, F11.20, F1120, certain",
        "icd, F11.20, F11.21, certain",
        "icd, F11.20, F19.10, possible",
        "icd, F11.20, M54.5, unrelated",
        "urn:oid:2.16.840.1.113883.6.90, F11.20, M54.5, unrelated",
        "http://snomed.info/sct, 75544000, M54.5, possible",
        "icd, '', M54.5, possible"
    })
    void comparesAClaimsDiagnosisWithARestrictedOne(String system, String code, String claimed, String expected) {
        open(A, B, OFFICE, INSURER);
        writeRestrictedDiagnosis(system.equals("icd") ? ICD : system, code);

        assertThat(check(OFFICE, claimed, false)).isEqualTo(expected);
    }

    @Test
    void committedClaimIsNotInDoubtAboutAFactThatWasNeverShared() {
        open(A, B, OFFICE, INSURER);
        writeRestrictedDiagnosis("http://snomed.info/sct", "75544000");

        assertThat(check(OFFICE, "M54.5", true)).isEqualTo("unrelated");
    }

    @Test
    void doubtDoesNotReachClaimsFromBeforeTheOnsetOrForAnotherVisitThanANote() {
        open(A, B, OFFICE, INSURER);
        String subject = "'subject':{'reference':'Patient/p1'}";
        write(A, entry("Encounter", "e1", "'status':'finished'", subject));
        write(A, labeled("V", entry("Condition", "d1", "'code':{'text':'Abuse'},'onsetDateTime':'2025-02'", subject)));
        write(
                A,
                labeled(
                        "V",
                        entry(
                                "DiagnosticReport",
                                "r1",
                                "'status':'final','code':{'text':'Note'}",
                                subject,
                                "'encounter':{'reference':'Encounter/e1'}")));

        assertThat(check(OFFICE, claimed("Encounter/e2", "2025-01-31"), false)).isEqualTo("unrelated");
        assertThat(check(OFFICE, claimed("Encounter/e1", "2025-01-31"), false)).isEqualTo("possible");
        assertThat(check(OFFICE, claimed("Encounter/e2", "2025-02-01"), false)).isEqualTo("possible");
        assertThat(check(OFFICE, claimed("Encounter/e2", ""), false)).isEqualTo("possible");
    }

    @Test
    void restrictedOriginalLeavesADoubtUnlessARestrictedEntryCameFromIt() {
        open(A, B, OFFICE, INSURER);
        String subject = "'subject':{'reference':'Patient/p1'}";
        String kind = "'category':[{'coding':[{'system':'%s','code':'fhir-document'}]}]".formatted(OriginalLinks.KINDS);
        write(A, labeled("V", entry("DocumentReference", "o1", "'status':'current'", kind, subject)));
        writeRestrictedDiagnosis(ICD, "F11.20");
        assertThat(check(OFFICE, "M54.5", false)).isEqualTo("possible");

        String source = "'extension':[{'url':'%s','valueReference':{'reference':'DocumentReference/o1'}}]"
                .formatted(OriginalLinks.SOURCE_DOCUMENT);
        String code = "'code':{'coding':[{'system':'%s','code':'F32.1'}]}".formatted(ICD);
        write(A, labeled("V", entry("Condition", "d2", code, source, subject)));
        assertThat(check(OFFICE, "M54.5", false)).isEqualTo("unrelated");
    }

    private static ClaimedFacts claimed(String visit, String lastDay) {
        return new ClaimedFacts(List.of(visit), List.of(List.of(ICD + "|M54.5")), List.of(), lastDay);
    }

    @Test
    void onlyTheBillingOfficeMayTryCodes() {
        open(A, B, OFFICE, INSURER);
        writeRestrictedDiagnosis(ICD, "F11.20");

        for (String other : List.of(B, INSURER)) {
            assertThatThrownBy(() -> check(other, "F11.20", false)).hasStackTraceContaining("ProblemException");
        }
    }

    @Test
    void consentChoosesAmongSeveralBillingOffices() throws Exception {
        Organization keys = consortium.newcomer("second-office");
        Organization second = new Organization(keys.id(), "Second", Set.of(Role.BILLING), keys.keys());
        consortium.amend(members -> Stream.concat(members, Stream.of(second)));
        open(A, B, OFFICE, "second-office", INSURER);
        assertThat(offices()).isEmpty();

        write(A, RestrictionFixtures.naming("active", OFFICE, "R"));
        assertThat(offices()).containsExactly(new OrganizationId(OFFICE));
    }

    @Test
    void profileChoosesAmongSeveralBillingOffices() throws Exception {
        Organization keys = consortium.newcomer("second-office");
        Organization second = new Organization(keys.id(), "Second", Set.of(Role.BILLING), keys.keys());
        consortium.amend(members -> Stream.concat(members, Stream.of(second)));
        writeProfile(A, ownProfile("office", "second-office"));

        open(A, B, OFFICE, "second-office", INSURER);
        assertThat(offices()).containsExactly(second.id());
        open(A, B, OFFICE, INSURER);
        assertThat(offices()).isEmpty();
    }

    private List<OrganizationId> offices() {
        return member(A)
                .read(session -> resolver(session).officesOf(new OrganizationId(A), card, Confidentiality.RESTRICTED));
    }

    private RestrictedCareBillingPolicy resolver(SqlSession session) {
        return new RestrictedCareBillingPolicy(member(A).self(), session, InMemoryConsortium.NOW);
    }

    private void writeRestrictedDiagnosis(String system, String code) {
        String concept = "'code':{'coding':[{'system':'%s','code':'%s'}]}".formatted(system, code);
        write(A, labeled("V", entry("Condition", "d1", concept, "'subject':{'reference':'Patient/p1'}")));
    }

    private String check(String requester, String diagnosis, boolean committed) {
        return check(
                requester,
                new ClaimedFacts(List.of(), List.of(List.of(ICD + "|" + diagnosis)), List.of(), ""),
                committed);
    }

    private String check(String requester, ClaimedFacts facts, boolean committed) {
        ClaimCheck check = new ClaimCheck(List.of(facts), committed);
        return member(A)
                .read(session ->
                        RestrictedFactMatcher.answer(resolver(session), card, new OrganizationId(requester), check))
                .get(0)
                .map(care -> care.certain() ? "certain" : "possible")
                .orElse("unrelated");
    }

    private ProposalSubmitted billRestrictedVisit() {
        open(A, B, CLINIC, OFFICE, INSURER, SECOND);
        write(A, labeled("V", entry("Encounter", "e1", "'status':'finished','subject':{'reference':'Patient/p1'}")));
        return write(
                OFFICE, cited(entry("Claim", "c1", ACTIVE, VISIT, "'identifier':[" + NUMBER + "]", insurer(INSURER))));
    }

    private Submission cited(Content.Entry claim) {
        Citation citation = member(A)
                .read(session -> new CitationProofIssuer(
                                member(A).self(), session, new CitedContentCache(), InMemoryConsortium.NOW)
                        .forConfidentialClaims()
                        .cite(
                                card,
                                new OrganizationId(OFFICE),
                                FhirReference.of("Encounter/e1"),
                                Set.of(DisclosableField.TYPE, DisclosableField.ID)));
        return update(OFFICE, claim).withCitations(List.of(citation));
    }

    private static Set<OrganizationId> ids(String... members) {
        return Stream.of(members).map(OrganizationId::new).collect(Collectors.toSet());
    }
}
