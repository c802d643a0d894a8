package health.countersign.member.restriction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import health.countersign.accounts.claim.X12Extension;
import health.countersign.domain.Event.ProposalSubmitted;
import health.countersign.domain.Organization;
import health.countersign.domain.Role;
import health.countersign.member.InMemoryConsortium;
import health.countersign.member.submit.Submission;
import health.countersign.store.content.Content;
import health.countersign.store.entry.FhirIdAndSearchIndex;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests which insurer reads a change whose payer is not obvious. */
@Tag("campaign")
class PayerSelectionTest extends ClaimTestBase {
    private static final String ACTIVE = "'status':'active'";
    private static final String NUMBER = "{'system':'urn:claims','value':'17'}";
    private static final String BY_NUMBER = "'request':{'identifier':" + NUMBER + "}";
    private static final String HAS_NUMBER = "'identifier':[" + NUMBER + "]";
    private static final String COVERED = "'insurance':[{'coverage':{'reference':'Coverage/plan'}}]";
    private static final Content.Entry PAYMENT =
            entry("PaymentNotice", "n1", ACTIVE, BY_NUMBER, "'amount':{'value':10,'currency':'USD'}");

    @Test
    void paymentForANumberThatAReplacementSharesGoesOnlyToItsPayer() {
        open(A, B, OFFICE, INSURER, SECOND);
        write(OFFICE, entry("Claim", "c1", ACTIVE, HAS_NUMBER, insurer(INSURER)));
        String prior = "'related':[{'claim':{'reference':'Claim/c1'},'relationship':{'coding':[{'code':'prior'}]}}]";
        write(OFFICE, entry("Claim", "c2", ACTIVE, HAS_NUMBER, insurer(INSURER), prior));
        Content.Entry refund = entry("PaymentNotice", "n1", ACTIVE, BY_NUMBER, "'amount':{'value':-10}");

        assertThat(insurersReading(write(OFFICE, refund))).containsExactly(INSURER);
    }

    @Test
    void paymentWithoutAClaimIsRejectedIfTheCardHasSeveralInsurers() {
        open(A, B, OFFICE, INSURER, SECOND);
        write(OFFICE, claim("c1", INSURER));
        String details = "'detail':[{'request':{'reference':'Claim/c1'}},{%s}]";

        assertRejected(OFFICE, update(OFFICE, PAYMENT), "payer-unknown");
        assertThat(insurersReading(write(OFFICE, entry("PaymentReconciliation", "advance", ACTIVE))))
                .isEmpty();
        assertRejected(
                OFFICE,
                update(OFFICE, entry("PaymentReconciliation", "r1", details.formatted(BY_NUMBER))),
                "payer-unknown");
        Content.Entry withInterest = entry("PaymentReconciliation", "r1", details.formatted("'amount':{'value':1}"));
        assertThat(insurersReading(write(OFFICE, withInterest))).containsExactly(INSURER);
    }

    @Test
    void paymentWithoutAClaimReachesNoInsurerEvenAfterAHandover() {
        open(A, B, OFFICE, INSURER);
        ProposalSubmitted payment = write(OFFICE, PAYMENT);
        write(A, handover(A, true, A, B, OFFICE, INSURER, SECOND));
        exchangeKeys();
        ProposalSubmitted canceled = write(OFFICE, entry("PaymentNotice", "n1", "'status':'cancelled'", BY_NUMBER));

        assertThat(insurersReading(payment)).isEmpty();
        assertThat(insurersReading(canceled)).isEmpty();
    }

    @Test
    void paymentOfAnInvoiceReachesOnlyTheInsurerThatReceivedIt() {
        open(A, B, OFFICE, INSURER, SECOND);
        write(OFFICE, entry("Invoice", "i1", HAS_NUMBER));

        assertThat(insurersReading(write(OFFICE, PAYMENT))).isEmpty();

        write(OFFICE, entry("Invoice", "i2", "'recipient':{'display':'Insurer'}"));
        Content.Entry byInsurer = entry("PaymentNotice", "n2", "'request':{'reference':'Invoice/i2'}");
        assertThat(insurersReading(write(OFFICE, byInsurer))).containsExactly(INSURER);
    }

    @Test
    void invoiceDoesNotResolveANumberThatClaimsToDifferentPayersShare() {
        open(A, B, OFFICE, INSURER, SECOND);
        write(OFFICE, entry("Invoice", "i1", HAS_NUMBER));
        write(OFFICE, entry("Claim", "c1", HAS_NUMBER, insurer(INSURER)));
        write(OFFICE, entry("Claim", "c2", HAS_NUMBER, insurer(SECOND)));

        assertRejected(OFFICE, update(OFFICE, PAYMENT), "payer-unknown");
    }

    @Test
    void paymentOfAClaimOnALinkedCardDoesNotReachThisCardsInsurer() {
        open(A, B, OFFICE, INSURER);
        write(OFFICE, entry("Claim", "c1", HAS_NUMBER, insurer(INSURER)));
        openLinked(A, B, OFFICE, SECOND);

        assertRejected(OFFICE, update(OFFICE, PAYMENT), "payer-unknown");
    }

    @Test
    void claimGoesToThePayorOfACoverageOnALinkedCard() {
        open(A, B, OFFICE, SECOND);
        String payerId = "{'identifier':{'system':'urn:payers','value':'2'}}";
        write(SECOND, entry("Coverage", "plan", ACTIVE, "'payor':[" + payerId + "]"));
        writeProfile(OFFICE, accepted(SECOND, "payerId", "2"));
        String coverage = "Coverage/" + FhirIdAndSearchIndex.globalId(card, "Coverage", "plan");
        Content.Entry claim = entry("Claim", "c1", COVERED.replace("Coverage/plan", coverage));

        openLinked(A, B, OFFICE, INSURER, SECOND);
        assertThat(insurersReading(write(OFFICE, claim))).containsExactly(SECOND);
        openLinked(A, B, OFFICE, INSURER);
        assertRejected(OFFICE, update(OFFICE, claim), "payer-unknown");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void consentSharesClaimsWithAProviderOnlyWithoutRelationshipsAndNeverWithAnotherInsurer(boolean hasRelationships) {
        consortium.useRelationships(hasRelationships);
        open(A, B, OFFICE, INSURER);
        ProposalSubmitted before = write(OFFICE, claim("c1", INSURER));
        for (String reader : List.of(CLINIC, SECOND)) {
            String permit = "\"type\":\"permit\",\"actor\":[" + RestrictionFixtures.actor(reader) + "]";
            write(A, RestrictionFixtures.consent(reader, "active", "OPTIN", permit));
        }
        exchangeKeys();
        ProposalSubmitted after = write(INSURER, aboutClaim("ClaimResponse"));

        assertThat(member(SECOND).names(card)).contains("Patient/p1");
        assertThat(List.of(before, after))
                .allMatch(change -> canDecrypt(CLINIC, change) != hasRelationships)
                .noneMatch(change -> canDecrypt(SECOND, change));
    }

    @Test
    void misspelledMemberIsRejected() {
        open(A, B, OFFICE, INSURER);
        write(INSURER, entry("Coverage", "plan", ACTIVE));
        String mapped =
                "'insurer':{'extension':[{'url':'%smember','valueString':'secnd'}]}".formatted(X12Extension.BASE);

        for (String author : List.of(OFFICE, A)) {
            assertRejected(author, update(author, claim("c1", "secnd")), "payer-unknown");
            assertRejected(author, update(author, entry("Claim", "c1", insurer("secnd"), COVERED)), "payer-unknown");
            assertRejected(author, update(author, entry("Claim", "c1", mapped, COVERED)), "payer-unknown");
        }
        assertThatThrownBy(() -> write(OFFICE, claim("c1", "secnd"))).hasMessageContaining("'secnd'");
    }

    @Test
    void claimOfAFormerMemberCanStillBeVoided() throws Exception {
        open(A, B, OFFICE, INSURER, SECOND);
        write(OFFICE, claim("c1", SECOND));
        assertRejected(OFFICE, update(OFFICE, claim("c1", "secnd")), "payer-unknown");
        replaceSecondInsurer();

        ProposalSubmitted voided = write(OFFICE, entry("Claim", "c1", "'status':'cancelled'", insurer(SECOND)));

        assertThat(insurersReading(voided)).isEmpty();
    }

    @Test
    void coverageCannotShareAChangeWithAClaimResponse() {
        open(A, B, OFFICE, INSURER, SECOND);
        write(OFFICE, claim("c1", INSURER));
        Submission both =
                InMemoryConsortium.change(card, aboutClaim("ClaimResponse"), entry("Coverage", "plan", ACTIVE));

        assertRejected(INSURER, both, "payers-mixed");
    }

    private void replaceSecondInsurer() throws Exception {
        Organization keys = consortium.newcomer("third-insurer");
        Organization third = new Organization(keys.id(), "third-insurer", Set.of(Role.INSURANCE), keys.keys());
        consortium.amend(members ->
                Stream.concat(members.filter(member -> !member.id().value().equals(SECOND)), Stream.of(third)));
    }

    private List<String> insurersReading(ProposalSubmitted change) {
        return Stream.of(INSURER, SECOND)
                .filter(insurer -> canDecrypt(insurer, change))
                .toList();
    }
}
