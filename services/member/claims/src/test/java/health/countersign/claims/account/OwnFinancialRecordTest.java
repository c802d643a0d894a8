package health.countersign.claims.account;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.domain.CardId;
import health.countersign.member.InMemoryConsortium;
import health.countersign.member.identity.LocalMember;
import health.countersign.member.report.CardDocumentParser;
import health.countersign.member.report.CardJsonRenderer;
import health.countersign.member.report.FindingCatalog;
import health.countersign.member.report.ProposalStatusRenderer;
import health.countersign.member.restriction.RestrictionFixtures;
import health.countersign.store.entry.CardResourceStreams;
import health.countersign.store.entry.CurrentResourceVersion;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that an organization keeps the financial record of its own claims on a locked card, and nothing else. */
@Tag("campaign")
class OwnFinancialRecordTest extends BillingTestBase {
    private static final String BILLS_VISIT = "'item':[{'encounter':[{'reference':'Encounter/v1'}]}]";

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void optOutLeavesAPaidClaimPaidForItsAuthorItsProviderAndItsPayer(boolean hasRelationships) {
        consortium.useRelationships(hasRelationships);
        billAndPayVisit();

        write(A, RestrictionFixtures.optOut("active"));

        assertThat(List.of(OFFICE, A, INSURER))
                .allSatisfy(member -> assertThat(claimStates(member)).containsExactly("c1 paid"));
        assertThat(claimStates(B)).isEmpty();
        assertThat(visible(OFFICE)).containsExactlyInAnyOrder("p1", "opt-out", "c1", "to-c1", "n1");
        assertThat(visible(A)).containsExactlyInAnyOrder("p1", "opt-out", "v1", "c1", "to-c1", "n1");
        assertThat(visible(INSURER)).contains("c1", "to-c1", "n1");
        assertThat(visible(B)).containsExactly("opt-out");
        assertThat(claimOnCard(OFFICE).path("claimState").asText()).isEqualTo("paid");
        assertThat(this.<List<ObjectNode>>query(A, report -> report.unbilledVisits(card)))
                .isEmpty();
    }

    @Test
    void hiddenClaimOfAnotherProviderStaysHiddenAndRaisesNoDoubt() {
        consortium.useRelationships(false);
        billAndPayVisit();
        commit(B, bill("c2", INSURER));
        commit(INSURER, response("c2", 100));

        write(A, RestrictionFixtures.optOut("active"));

        assertThat(claimStates(OFFICE)).containsExactly("c1 paid");
        assertThat(visible(OFFICE)).doesNotContain("c2", "to-c2");
        assertThat(claimStates(B)).containsExactly("c2 paid");
        assertThat(visible(B)).doesNotContain("v1", "c1", "to-c1", "n1");
    }

    @Test
    void paymentThatAlsoConcernsAHiddenClaimIsHiddenAndFlagsTheRow() {
        consortium.useRelationships(false);
        billAndPayVisit();
        commit(B, bill("c2", INSURER));
        String detail = "{'request':{'identifier':{'value':'%s'}},'amount':{'value':5}}";
        commit(
                INSURER,
                entry(
                        "PaymentReconciliation",
                        "both",
                        "'detail':[%s,%s]".formatted(detail.formatted("c1"), detail.formatted("c2"))));

        write(A, RestrictionFixtures.optOut("active"));

        assertThat(visible(OFFICE)).doesNotContain("both");
        assertThat(claimStates(OFFICE)).containsExactly("c1 paid incomplete");
    }

    @Test
    void insurerKeepsNoClaimOfAnotherPayerThatItCouldRead() {
        consortium.useRelationships(false);
        open(A, B, OFFICE, INSURER, SECOND);
        writeForBothInsurers(InMemoryConsortium.change(card, bill("c1", INSURER), bill("c2", SECOND)));

        write(A, RestrictionFixtures.optOut("active"));

        assertThat(visible(SECOND)).contains("c2", "p1").doesNotContain("c1");
    }

    @Test
    void responseOnALinkedCardIsKept() {
        open(A, B, OFFICE, INSURER);
        CardId first = card;
        commit(OFFICE, bill("c1", INSURER));
        openLinked(A, B, OFFICE, INSURER);
        commit(INSURER, response("c1", 100));

        write(A, RestrictionFixtures.optOut("active"));
        card = first;
        write(A, RestrictionFixtures.optOut("active"));

        assertThat(claimStates(OFFICE)).containsExactly("c1 paid");
    }

    @Test
    void excludedBillerKeepsItsPaymentsAndIsToldThatLaterOnesAreMissing() {
        consortium.useRelationships(false);
        open(A, B, CLINIC, OFFICE, INSURER);
        commit(B, bill("c1", INSURER));
        commit(B, bill("c2", INSURER));
        commit(INSURER, response("c1", 100));

        write(A, RestrictionFixtures.exclusion("active", B));
        write(A, handover(A, false, A, CLINIC, OFFICE, INSURER));
        commit(INSURER, response("c2", 100));

        assertThat(claimStates(B)).containsExactly("c1 paid incomplete", "c2 submitted incomplete");
        assertThat(claimStates(OFFICE)).containsExactly("c1 paid", "c2 paid");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void claimIsFlaggedIfItsFormerPayerCanNoLongerPay(boolean hasRelationships) {
        consortium.useRelationships(hasRelationships);
        open(A, B, OFFICE, INSURER, SECOND);
        commit(OFFICE, bill("c1", INSURER));
        commit(OFFICE, bill("c2", SECOND));

        write(A, handover(A, false, A, B, OFFICE, SECOND));

        assertThat(claimStates(OFFICE))
                .containsExactly(hasRelationships ? "c1 submitted" : "c1 submitted incomplete", "c2 submitted");
    }

    @Test
    void readerKeepsThePaymentsAfterItsConsentHasEnded() {
        consortium.useRelationships(false);
        billAndPayVisit();
        write(A, InMemoryConsortium.consent("active", CLINIC));
        exchangeKeys();

        write(A, InMemoryConsortium.consent("inactive", CLINIC));
        commit(OFFICE, bill("c2", INSURER));

        assertThat(claimStates(CLINIC)).containsExactly("c1 paid incomplete");
    }

    @Test
    void cardShowsWhoOwesWhat() {
        open(A, B, OFFICE, INSURER);
        commit(OFFICE, bill("c1", INSURER));

        JsonNode balances = claimOnCard(OFFICE).path("claimBalances");

        assertThat(balances.fieldNames()).toIterable().containsExactly("payer");
        assertThat(balances.at("/payer/value").decimalValue()).isEqualByComparingTo("100");
    }

    private void billAndPayVisit() {
        open(A, B, OFFICE, INSURER);
        write(A, entry("Encounter", "v1", "'status':'finished'", "'subject':{'reference':'Patient/p1'}"));
        commit(OFFICE, bill("c1", INSURER, BY_HOSPITAL, BILLS_VISIT));
        commit(INSURER, response("c1", 100));
        commit(
                OFFICE,
                entry(
                        "PaymentNotice",
                        "n1",
                        "'status':'active','request':{'reference':'Claim/c1'},'amount':{'value':100}",
                        "'response':{'reference':'ClaimResponse/to-c1'}"));
    }

    /** Returns the ids of the entries that FHIR reads and searches serve. */
    private List<String> visible(String organization) {
        return query(
                organization,
                report -> new CardResourceStreams(report.access().session())
                        .all(card)
                        .filter(report.access()::allows)
                        .map(CurrentResourceVersion::id)
                        .toList());
    }

    private JsonNode claimOnCard(String organization) {
        LocalMember self = member(organization).self();
        CardJsonRenderer renderer = new CardJsonRenderer(
                self, new ProposalStatusRenderer(self, new FindingCatalog(Map.of())), new ClaimBalanceRenderer(self));
        return query(organization, report -> CardDocumentParser.read(renderer::card, report.access(), card))
                .at("/sections/billing/entries/0");
    }
}
