package health.countersign.claims.account;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.claims.patient.ReceivableList;
import health.countersign.claims.receivable.ReceivableQuery;
import health.countersign.domain.CardId;
import health.countersign.domain.Event.ProposalSubmitted;
import health.countersign.domain.Section;
import health.countersign.member.InMemoryConsortium;
import health.countersign.member.erasure.ErasureFixture;
import health.countersign.member.report.CardDocumentParser;
import health.countersign.member.report.CardJsonRenderer;
import health.countersign.member.report.FindingCatalog;
import health.countersign.member.report.ProposalStatusRenderer;
import health.countersign.member.restriction.ClaimTestBase;
import health.countersign.member.restriction.RestrictionFixtures;
import health.countersign.store.content.Content;
import health.countersign.store.entry.ResourceRepository;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests what the reports on receivables and unbilled visits show to each organization. */
@Tag("campaign")
class BillingReportTest extends ClaimTestBase {
    private static final ReceivableQuery ALL =
            new ReceivableQuery(ReceivableList.ALL, 30, Optional.empty(), Optional.empty());
    private static final String TOTAL = "'total':{'value':100,'currency':'USD'}";
    private static final String PAYS_ALL = "'status':'active','outcome':'complete','payment':{'amount':{'value':100}}";
    private static final Content.Entry VISIT =
            entry("Encounter", "v1", "'status':'finished'", "'subject':{'reference':'Patient/p1'}");
    private static final Content.Entry PAID = entry(
            "ClaimResponse",
            "r1",
            "'status':'active','outcome':'complete','request':{'reference':'Claim/c1'}",
            "'payment':{'amount':{'value':100,'currency':'USD'}}");

    @Test
    void eachInsurerGetsOnlyItsOwnClaims() {
        open(A, B, OFFICE, INSURER, SECOND);
        write(OFFICE, bill("c1", INSURER));
        write(INSURER, PAID);
        write(OFFICE, bill("c2", SECOND));

        assertThat(receivables(OFFICE, card)).containsExactly("c1 paid", "c2 submitted");
        assertThat(receivables(INSURER, card)).containsExactly("c1 paid");
        assertThat(receivables(SECOND, card)).containsExactly("c2 submitted");
    }

    @Test
    void pagesSkipACardWhoseClaimsAreLocked() {
        consortium.useRelationships(false);
        open(A, B, OFFICE, INSURER);
        write(OFFICE, bill("c1", INSURER));
        CardId readable = card;
        open(A, B, CLINIC, OFFICE, INSURER);
        write(OFFICE, bill("c1", INSURER));
        write(A, RestrictionFixtures.exclusion("active", B));
        write(A, handover(A, false, A, CLINIC, OFFICE, INSURER));

        assertThat(receivables(B, card)).isEmpty();
        assertThat(query(
                        OFFICE, report -> ALL.page(report, Optional.empty(), 10).cards()))
                .containsExactlyInAnyOrder(readable, card);
        assertThat(query(B, report -> ALL.page(report, Optional.empty(), 10).cards()))
                .containsExactly(readable);
        assertThat(query(B, report -> ALL.page(report, Optional.empty(), 1).cards()))
                .containsExactly(readable);
        assertThat(query(B, report -> ALL.page(report, Optional.of(readable), 1).cards()))
                .isEmpty();
        assertThat(query(B, report -> report.cardsWithPossibleVisits(Optional.empty(), 10)))
                .containsExactly(readable);
    }

    @Test
    void pagesSkipACardOfOtherOrganizations() {
        open(A, B, OFFICE, INSURER);

        assertThat(query(B, report -> report.cardsWithPossibleVisits(Optional.empty(), 10)))
                .containsExactly(card);
        assertThat(query(CLINIC, report -> report.cardsWithPossibleVisits(Optional.empty(), 10)))
                .isEmpty();
    }

    @Test
    void insurerDoesNotGetAnotherPayersClaimThatItCanRead() {
        consortium.useRelationships(false);
        open(A, B, OFFICE, INSURER, SECOND);
        writeForBothInsurers(InMemoryConsortium.change(card, bill("c1", INSURER), bill("c2", SECOND)));

        assertThat(member(SECOND).names(card)).contains("Claim/c1");
        assertThat(receivables(SECOND, card)).containsExactly("c2 submitted");
    }

    @Test
    void insurersAccountsHaveNoEntriesOfAnotherPayer() {
        consortium.useRelationships(false);
        open(A, B, OFFICE, INSURER, SECOND);
        String number = "'identifier':[{'value':'same'}]";
        writeForBothInsurers(InMemoryConsortium.change(
                card,
                entry("Claim", "c1", insurer(INSURER), TOTAL, number),
                entry("Claim", "c2", insurer(SECOND), TOTAL, number)));
        write(INSURER, PAID);

        List<JsonNode> accounts = query(
                SECOND,
                report -> BillingTestBase.accountsOf(report, card).valueStream().toList());

        assertThat(accounts).singleElement().satisfies(account -> {
            assertThat(account.path("claims").findValuesAsText("entry")).containsExactly("c2");
            assertThat(account.at("/claims/0/sources")).isEqualTo(JsonNodeFactory.instance.arrayNode());
            assertThat(account.path("postings")
                            .valueStream()
                            .map(posting -> posting.path("kind").asText()))
                    .containsExactly("charge");
            assertThat(account.path("incomplete").asBoolean()).isFalse();
        });
    }

    @Test
    void insurersPagesSkipACardThatHasOnlyAnotherPayersClaims() {
        open(A, B, OFFICE, INSURER, SECOND);
        write(OFFICE, bill("c1", INSURER));

        assertThat(query(
                        INSURER,
                        report -> ALL.page(report, Optional.empty(), 10).cards()))
                .containsExactly(card);
        assertThat(query(
                        SECOND, report -> ALL.page(report, Optional.empty(), 10).cards()))
                .isEmpty();
    }

    @Test
    void readerByConsentGetsNoWrongStateWhileItLacksKeys() {
        consortium.useRelationships(false);
        open(A, B, OFFICE, INSURER);
        write(OFFICE, bill("c1", INSURER));
        write(INSURER, PAID);
        write(A, InMemoryConsortium.consent("active", CLINIC));
        write(OFFICE, bill("c1", INSURER));

        assertThat(receivables(CLINIC, card)).containsExactly("c1 submitted incomplete");
        exchangeKeys();
        assertThat(receivables(CLINIC, card)).containsExactly("c1 paid");
    }

    @Test
    void claimOnALinkedCardIsListedOnceAndBillsTheVisit() {
        CardId first = billVisitOnALinkedCard();
        write(INSURER, PAID);

        assertThat(unbilledVisits(first)).isEmpty();
        assertThat(receivables(OFFICE, first)).isEmpty();
        assertThat(receivables(OFFICE, card)).containsExactly("c1 paid");
        assertThat(receivables(SECOND, card)).isEmpty();
    }

    @Test
    void responseOnALinkedCardCountsForItsClaim() {
        open(A, B, OFFICE, INSURER);
        CardId first = card;
        List.of("c1", "c2", "c3").forEach(id -> commitWithoutCitations(bill(id, INSURER)));
        String second = member(A)
                .read(session -> new ResourceRepository(session)
                        .ofCard(first, "Claim").stream()
                                .filter(claim -> claim.id().equals("c2"))
                                .findFirst()
                                .orElseThrow()
                                .globalId());
        openLinked(A, B, OFFICE, INSURER);
        write(INSURER, entry("ClaimResponse", "r1", PAYS_ALL, "'request':{'identifier':{'value':'c1'}}"));
        Content.Entry byId =
                entry("ClaimResponse", "r2", PAYS_ALL, "'request':{'reference':'Claim/%s'}".formatted(second));
        ProposalSubmitted response = member(INSURER).signUnresolved(update(INSURER, byId));
        consortium.deliver(response);
        consortium.commit(response);

        assertThat(receivables(OFFICE, first)).containsExactly("c1 paid", "c2 paid", "c3 submitted");
    }

    @Test
    void visitIsIncompleteAfterTheClaimsOfALinkedCardAreErased() {
        CardId first = billVisitOnALinkedCard();
        ErasureFixture.erase(consortium, OFFICE, card, Section.BILLING);

        assertThat(unbilledVisits(first)).containsExactly("Encounter/v1 incomplete");
    }

    @Test
    void rowsAreIncompleteAfterClaimsOrResponsesAreErased() {
        open(A, B, OFFICE, INSURER);
        write(A, VISIT);
        commitWithoutCitations(bill("c1", INSURER, "Encounter/v1"));
        write(INSURER, PAID);
        assertThat(unbilledVisits(card)).isEmpty();

        ErasureFixture.erase(consortium, INSURER, card, Section.INSURANCE);
        assertThat(receivables(OFFICE, card)).containsExactly("c1 submitted incomplete");
        ErasureFixture.erase(consortium, OFFICE, card, Section.BILLING);
        assertThat(unbilledVisits(card)).containsExactly("Encounter/v1 incomplete");
    }

    @Test
    void cardShowsStateAndAmountPaidUntilTheResponsesAreErased() {
        open(A, B, OFFICE, INSURER);
        write(OFFICE, bill("c1", INSURER));
        assertThat(claimOnCard()).isEqualTo("submitted 0 USD");
        write(INSURER, PAID);
        assertThat(claimOnCard()).isEqualTo("paid 100 USD");

        ErasureFixture.erase(consortium, INSURER, card, Section.INSURANCE);

        assertThat(claimOnCard()).isEmpty();
    }

    @Test
    void erasingMedicalEntriesDoesNotAffectReceivables() {
        open(A, B, OFFICE, INSURER);
        write(A, VISIT);
        write(OFFICE, bill("c1", INSURER));
        ErasureFixture.erase(consortium, card, Section.MEDICAL);

        assertThat(receivables(OFFICE, card)).containsExactly("c1 submitted");
    }

    /** Returns the card of the visit. The claim is on the current card. */
    private CardId billVisitOnALinkedCard() {
        open(A, B, OFFICE, INSURER);
        CardId first = card;
        write(A, VISIT);
        assertThat(unbilledVisits(first)).containsExactly("Encounter/v1");
        String visit = member(A)
                .read(session -> new ResourceRepository(session)
                        .ofCard(first, "Encounter")
                        .get(0)
                        .globalId());
        openLinked(A, B, OFFICE, INSURER, SECOND);
        commitWithoutCitations(bill("c1", INSURER, "Encounter/" + visit));
        return first;
    }

    /** Commits a claim regardless of its reviews, because the reports do not depend on proof of the visit. */
    private void commitWithoutCitations(Content.Entry claim) {
        consortium.proposeAndCommit(OFFICE, update(OFFICE, claim));
    }

    private static Content.Entry bill(String id, String payer) {
        return entry("Claim", id, BY_HOSPITAL, insurer(payer), TOTAL, "'identifier':[{'value':'%s'}]".formatted(id));
    }

    private static Content.Entry bill(String id, String payer, String visit) {
        return entry(
                "Claim",
                id,
                BY_HOSPITAL,
                insurer(payer),
                TOTAL,
                "'identifier':[{'value':'%s'}],'item':[{'encounter':[{'reference':'%s'}]}]".formatted(id, visit));
    }

    private List<String> receivables(String organization, CardId of) {
        return query(organization, report -> report.receivables(of, ReceivableList.ALL, 30)).stream()
                .map(row -> row.path("number").asText() + " " + describe(row, "state"))
                .toList();
    }

    private String claimOnCard() {
        InMemoryConsortium.MemberNode node = member(OFFICE);
        CardJsonRenderer renderer = new CardJsonRenderer(
                node.self(),
                new ProposalStatusRenderer(node.self(), new FindingCatalog(Map.of())),
                new ClaimBalanceRenderer(node.self()));
        JsonNode claim = node.read(session -> CardDocumentParser.read(renderer::card, node.staffAccess(session), card))
                .at("/sections/billing/entries/0");
        assertThat(claim.path("id").asText()).isEqualTo("c1");
        return Stream.of("/claimState", "/claimPaid/value", "/claimPaid/currency")
                .map(claim::at)
                .filter(JsonNode::isValueNode)
                .map(value -> value.isNumber() ? String.valueOf(value.intValue()) : value.asText())
                .collect(Collectors.joining(" "));
    }

    private List<String> unbilledVisits(CardId of) {
        return query(A, report -> report.unbilledVisits(of)).stream()
                .map(row -> describe(row, "encounter"))
                .toList();
    }

    private static String describe(ObjectNode row, String field) {
        return row.path(field).asText() + (row.path("incomplete").asBoolean() ? " incomplete" : "");
    }

    private <T> List<T> query(String organization, Function<BillingReport, List<T>> query) {
        InMemoryConsortium.MemberNode node = member(organization);
        return node.read(session ->
                query.apply(new BillingReport(node.self(), node.staffAccess(session), LocalDate.of(2026, 3, 1))));
    }
}
