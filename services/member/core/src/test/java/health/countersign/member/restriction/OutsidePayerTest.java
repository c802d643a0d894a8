package health.countersign.member.restriction;

import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.accounts.claim.X12Extension;
import health.countersign.domain.Event.ProposalSubmitted;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Section;
import health.countersign.domain.SectionAccessRules;
import health.countersign.member.InMemoryConsortium;
import health.countersign.member.relationship.RelationshipResolver;
import health.countersign.member.submit.Submission;
import health.countersign.store.entry.CurrentResourceVersion;
import health.countersign.store.entry.ResourceRepository;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that an insurer reads only the claims that name it, even if it is the only insurer. */
@Tag("campaign")
class OutsidePayerTest extends ClaimTestBase {
    private static final String MEDICAID = "'insurer':{'identifier':{'value':'70009'},'display':'Prairie Medicaid'}";
    private static final String COVERED = "'insurance':[{'focal':true,'coverage':{'reference':'Coverage/plan'}}]";
    private static final String PRIOR =
            "'related':[{'claim':{'reference':'Claim/c1'},'relationship':{'coding':[{'code':'prior'}]}}]";

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void onlyInsurerReadsNeitherAnOutsideClaimNorItsPayment(boolean hasRelationships) {
        consortium.useRelationships(hasRelationships);
        removeSecondInsurer();
        open(A, B, OFFICE, INSURER);
        write(INSURER, entry("Coverage", "plan", "'status':'active','payor':[{'identifier':{'value':'70009'}}]"));

        assertThat(List.of(
                        write(OFFICE, entry("Claim", "c1", MEDICAID, COVERED)),
                        write(OFFICE, aboutClaim("PaymentNotice")),
                        write(OFFICE, entry("Claim", "c2", COVERED)),
                        write(OFFICE, entry("Claim", "c3", "'status':'active'")),
                        write(OFFICE, entry("CoverageEligibilityRequest", "e1", MEDICAID)),
                        write(OFFICE, entry("Invoice", "i1", "'status':'issued'"))))
                .noneMatch(change -> canDecrypt(INSURER, change))
                .allMatch(change -> canDecrypt(B, change) != hasRelationships);
        assertThat(List.of("c1", "c2", "c3")).allMatch(id -> payerOf(id).isEmpty());
    }

    @Test
    void foundingProfileNamesTheInsurerByPayerIdOrAlias() {
        open(A, B, OFFICE, INSURER, SECOND);
        String contained = "'contained':[{'resourceType':'Organization','id':'o','name':'HUMANA'}]";

        assertThat(List.of(
                        write(OFFICE, entry("Claim", "c1", "'insurer':{'identifier':{'value':'60054'}}")),
                        write(OFFICE, entry("Claim", "c2", "'insurance':[{'coverage':{'display':'Medicare'}}]")),
                        write(OFFICE, entry("Claim", "c3", contained, "'insurer':{'reference':'#o'}"))))
                .allMatch(change -> canDecrypt(INSURER, change) && !canDecrypt(SECOND, change));
        assertThat(List.of("c1", "c2", "c3")).allMatch(id -> payerOf(id).equals(Optional.of(INSURER)));
    }

    @Test
    void claimReachesThePayorOfACoverageThatIsNotCommittedYet() {
        open(A, B, OFFICE, INSURER, SECOND);
        String draft = "'status':'draft','payor':[{'display':'Medicare'}]";
        consortium.propose(OFFICE, update(OFFICE, entry("Coverage", "plan", draft)));

        Submission claim = update(OFFICE, entry("Claim", "c1", COVERED));

        assertThat(member(OFFICE)
                        .sign(claim)
                        .proposal()
                        .header()
                        .audience()
                        .orElseThrow()
                        .members())
                .contains(new OrganizationId(INSURER))
                .doesNotContain(new OrganizationId(SECOND));
    }

    @Test
    void payerIdAppliesOnlyWhereTheProviderAcceptedIt() {
        open(A, B, OFFICE, INSURER, SECOND);
        writeProfile(INSURER, ownProfile("payerId", "70009"));
        assertThat(readers(write(OFFICE, entry("Claim", "c1", MEDICAID, BY_HOSPITAL))))
                .doesNotContain(INSURER, SECOND);

        writeProfile(A, accepted(SECOND, "payerId", "70009"));
        writeProfile(OFFICE, accepted(A, "npi", "1457390016"));
        String byNpi = "'provider':{'identifier':{'value':'1457390016'}}";

        assertThat(readers(write(OFFICE, entry("Claim", "c2", MEDICAID, byNpi))))
                .contains(SECOND)
                .doesNotContain(INSURER);
        assertThat(readers(write(B, entry("Claim", "c3", MEDICAID)))).doesNotContain(INSURER, SECOND);
        assertThat(readers(write(OFFICE, entry("Claim", "c1", MEDICAID, BY_HOSPITAL, "'status':'cancelled'"))))
                .doesNotContain(INSURER, SECOND);
        assertThat(payerOf("c1")).isEmpty();
    }

    @Test
    void storedClaimAndItsReplacementKeepAPayerThatNoProfileLists() {
        consortium.useRelationships(false);
        removeSecondInsurer();
        open(A, B, OFFICE, INSURER);
        writeProfile(OFFICE, accepted(INSURER, "payerId", "70009"));
        // A claim for the only insurer has no audience, like those of release 0.5.0.
        assertThat(write(OFFICE, entry("Claim", "c1", MEDICAID))
                        .proposal()
                        .header()
                        .audience())
                .isEmpty();
        writeProfile(OFFICE, accepted(INSURER, "payerId", "60054"));

        assertThat(payerOf("c1")).contains(INSURER);
        assertRejected(OFFICE, update(OFFICE, entry("Claim", "c1", "'insurer':{'display':'Other'}")), "payer-unknown");
        assertThat(List.of(
                        write(OFFICE, aboutClaim("PaymentNotice")),
                        write(OFFICE, entry("Claim", "c2", MEDICAID, PRIOR))))
                .allMatch(change -> canDecrypt(INSURER, change));
    }

    @Test
    void onlyThePayerIdOfAn837CountsAndAnUnknownOneIsRefused() {
        open(A, B, OFFICE, INSURER);
        String payer = "'insurer':{'display':'Insurer','identifier':{'system':'%sid/PI','value':'99887'}%s}";
        String outside = ",'extension':[{'url':'%soutside','valueBoolean':true}]".formatted(X12Extension.BASE);

        assertRejected(
                OFFICE, update(OFFICE, entry("Claim", "c1", payer.formatted(X12Extension.BASE, ""))), "payer-unknown");
        assertThat(readers(write(OFFICE, entry("Claim", "c1", payer.formatted(X12Extension.BASE, outside)))))
                .doesNotContain(INSURER);
    }

    @Test
    void consortiumWithoutInsurersAcceptsAn837ForAnyPayer() {
        consortium.amendPolicy(Section.BILLING, "any(role:medical)");
        Map<Section, SectionAccessRules> sections =
                new EnumMap<>(member(A).self().document().sections());
        sections.remove(Section.INSURANCE);
        consortium.amend(members -> members.filter(member -> !member.isInsurer()), sections);
        open(A, B, OFFICE);
        String payer = "'insurer':{'identifier':{'system':'%sid/PI','value':'99887'}}".formatted(X12Extension.BASE);

        ProposalSubmitted claim = member(OFFICE).sign(update(OFFICE, entry("Claim", "c1", payer)));

        assertThat(claim.proposal().header().relationship().orElseThrow().payer())
                .isEmpty();
    }

    @Test
    void neitherAnAliasBesideAForeignPayerIdNorAnNaicCodeNamesAMember() {
        open(A, B, OFFICE, INSURER);
        String named = "'insurer':{'identifier':{%s'value':'99999'},'display':'Aetna'}";
        String naic = "'insurer':{'identifier':{'system':'urn:oid:2.16.840.1.113883.6.300','value':'70001'}}";

        assertThat(readers(write(OFFICE, entry("Claim", "c1", named.formatted("")))))
                .doesNotContain(INSURER);
        assertThat(readers(write(OFFICE, entry("Claim", "c2", naic)))).doesNotContain(INSURER);
        assertThat(readers(write(OFFICE, entry("Claim", "c3", named.formatted("'system':'urn:ehr:key',")))))
                .contains(INSURER);
    }

    @Test
    void claimThatNamesTwoMembersReachesNeither() {
        open(A, B, OFFICE, INSURER, SECOND);
        String both = "'insurer':{'identifier':{'value':'60054'},'display':'%s'}".formatted(SECOND);

        assertThat(readers(write(OFFICE, entry("Claim", "c1", both)))).doesNotContain(INSURER, SECOND);
    }

    @Test
    void outsideClaimDoesNotShareAChangeWithAClaimForTheOnlyInsurer() {
        removeSecondInsurer();
        open(A, B, OFFICE, INSURER);
        Submission both = InMemoryConsortium.change(card, claim("c1", INSURER), entry("Claim", "c2", MEDICAID));

        assertRejected(OFFICE, both, "payers-mixed");
    }

    @Test
    void profileThatGivesAnIdentifierToTwoMembersOrIsMalformedIsRefused() {
        for (String extension : List.of(
                accepted(SECOND, "payerId", "60054"),
                accepted(SECOND, "alias", "medicare"),
                accepted(SECOND, "alias", "Insurer"),
                accepted("nobody", "payerId", "1"),
                ownProfile("office", B),
                ownProfile("npi", " "))) {
            assertRejected(A, profile(A, extension), "profile-invalid");
        }
    }

    private void removeSecondInsurer() {
        consortium.amend(
                members -> members.filter(member -> !member.id().value().equals(SECOND)));
    }

    private Optional<String> payerOf(String claim) {
        return member(OFFICE).read(session -> {
            ResourceRepository resources = new ResourceRepository(session);
            CurrentResourceVersion entry =
                    resources.onCard(card, Optional.of("Claim"), claim).orElseThrow();
            return new RelationshipResolver(member(OFFICE).self().epoch(), session)
                    .payerOf(entry, resources.tree(entry))
                    .map(OrganizationId::value);
        });
    }
}
