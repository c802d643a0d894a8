package health.countersign.member.restriction;

import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.accounts.account.PostingType;
import health.countersign.domain.CardId;
import health.countersign.member.InMemoryConsortium;
import health.countersign.member.link.SamePatientDecisionPlanner;
import health.countersign.store.content.Content;
import health.countersign.store.entry.FhirIdAndSearchIndex;
import health.countersign.store.entry.SamePatientDecision;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that a claim is not billed, answered or paid twice through a linked card. */
@Tag("campaign")
@ParameterizedClass
@ValueSource(booleans = {true, false})
class LinkedCardBillingTest extends ClaimTestBase {

    private static final String[] PARTIES = {OFFICE, A, B, INSURER};
    private static final String BY_NUMBER = "{'identifier':{'value':'N-1'}}";

    @Parameter
    boolean hasRelationships;

    private CardId first;

    @BeforeEach
    void billOnTheFirstCard() {
        consortium.useRelationships(hasRelationships);
        open(PARTIES);
        first = card;
        write(OFFICE, bill("c1", "N-1", "2026-04-02"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"number", "id", "global id"})
    void paymentOnALinkedCardCountsForTheClaim(String form) {
        String claim = switch (form) {
            case "number" -> BY_NUMBER;
            case "id" -> literal("c1");
            default -> literal(FhirIdAndSearchIndex.globalId(first, "Claim", "c1"));
        };
        openLinked(PARTIES);
        assertThat(refusalOf(OFFICE, card, payment("n1", claim))).isEmpty();

        assertThat(refusalOf(OFFICE, first, payment("n1", literal("c1")))).containsExactly("payment-exceeds-claim");
    }

    @Test
    void paymentOnALinkedCardIsCheckedAgainstThoseOnTheClaimsCard() {
        write(OFFICE, payment("n1", literal("c1")));
        openLinked(PARTIES);

        assertThat(refusalOf(OFFICE, card, payment("n1", BY_NUMBER))).containsExactly("payment-exceeds-claim");
    }

    @Test
    void entriesFromBeforeTheLinkCount() {
        open(PARTIES);
        write(OFFICE, payment("n1", BY_NUMBER));
        write(INSURER, response(BY_NUMBER));
        member(B)
                .read(session -> new SamePatientDecisionPlanner(member(B).self(), session)
                        .decide(first, card, SamePatientDecision.SAME))
                .forEach(change -> consortium.write(B, change));

        assertThat(refusalOf(OFFICE, first, payment("n2", literal("c1")))).containsExactly("payment-exceeds-claim");
        assertThat(refusalOf(INSURER, first, response(literal("c1")))).containsExactly("responded-twice");
    }

    @Test
    void serviceIsNotBilledAgainOnALinkedCard() {
        openLinked(PARTIES);

        assertThat(refusalOf(OFFICE, card, bill("c1", "N-2", "2026-04-02"))).containsExactly("billed-twice");
    }

    @Test
    void claimOnALinkedCardCanBeReplaced() {
        openLinked(PARTIES);
        String prior = "'related':[{'claim':%s,'relationship':{'coding':[{'code':'prior'}]}}]".formatted(literal("c1"));

        assertThat(refusalOf(OFFICE, card, bill("c2", "N-2", "2026-04-02", prior)))
                .isEmpty();
    }

    @Test
    void claimsWithTheSameIdOnTwoCardsArePaidSeparately() {
        write(OFFICE, payment("n1", literal("c1")));
        openLinked(PARTIES);
        write(OFFICE, bill("c1", "N-2", "2026-04-03"));

        assertThat(refusalOf(OFFICE, card, payment("n1", literal("c1")))).isEmpty();
    }

    @Test
    void refundsOnBothCardsShareThePatientsPayment() {
        write(OFFICE, patientPayment("copay", 25));
        openLinked(PARTIES);

        assertThat(refusalOf(OFFICE, card, patientPayment("refund", -25))).isEmpty();
        assertThat(refusalOf(OFFICE, first, patientPayment("again", -25))).containsExactly("refund-exceeds-payments");
    }

    @Test
    void insurerCannotWriteOffAClaim() {
        Content.Entry writeOff = entry("PaymentReconciliation", "w1", """
                'status':'active','detail':[{'type':{'coding':[{'system':'%s','code':'write-off'}]},'request':%s,
                'extension':[{'url':'%s','valueMoney':{'value':200}}]}]
                """.formatted(
                        PostingType.SYSTEM, literal("c1"), PostingType.AMOUNT_URL));

        assertRejected(INSURER, update(INSURER, writeOff), "forbidden");
        write(OFFICE, writeOff);
    }

    /** Returns the reasons of one reviewer. The change stays undecided, like one of two concurrent changes. */
    private List<String> refusalOf(String author, CardId target, Content.Entry entry) {
        return refusal(A, member(author).signUnresolved(InMemoryConsortium.change(target, entry)));
    }

    private static Content.Entry bill(String id, String number, String day, String... more) {
        String fields = """
                'status':'active','identifier':[{'value':'%s'}],'total':{'value':200},%s,%s,
                'item':[{'sequence':1,'productOrService':{'text':'HbA1c'},'servicedDate':'%s'}]
                """.formatted(number, BY_HOSPITAL, insurer(INSURER), day);
        return entry(
                "Claim", id, Stream.concat(Stream.of(fields), Stream.of(more)).toArray(String[]::new));
    }

    private static Content.Entry payment(String id, String claim) {
        return entry("PaymentNotice", id, BY_HOSPITAL, "'status':'active','amount':{'value':200},'request':" + claim);
    }

    private static Content.Entry patientPayment(String id, int amount) {
        return entry("PaymentReconciliation", id, """
                'status':'active','detail':[{'type':{'coding':[{'system':'%s','code':'patient-payment'}]},'request':%s,
                'amount':{'value':%d}}]
                """.formatted(PostingType.SYSTEM, literal("c1"), amount));
    }

    private static Content.Entry response(String claim) {
        return entry(
                "ClaimResponse",
                "r1",
                "'requestor':{'display':'Hospital A'}",
                "'status':'active','outcome':'complete','request':" + claim);
    }

    private static String literal(String id) {
        return "{'reference':'Claim/%s'}".formatted(id);
    }
}
