package health.countersign.member.restriction;

import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.accounts.account.PostingType;
import health.countersign.domain.Event.ProposalSubmitted;
import health.countersign.domain.ReviewResponse;
import health.countersign.member.InMemoryConsortium;
import health.countersign.store.content.Content;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests the rules about money without relationships: with undecided changes, and with reviewers that read only a part
 * of an account.
 */
@Tag("campaign")
class ConcurrentBillingTest extends ClaimTestBase {
    private static final String[] PARTIES = {OFFICE, A, B, INSURER, SECOND};

    @BeforeEach
    void billTheFirstInsurer() {
        consortium.useRelationships(false);
        open(PARTIES);
        write(OFFICE, bill("c1", INSURER, "HbA1c"));
    }

    @Test
    void reviewersApproveOnlyTheFirstOfTwoReplacements() {
        String prior = "'related':[{'claim':{'reference':'Claim/c1'},'relationship':{'coding':[{'code':'prior'}]}}]";

        assertOnlyFirstIsApproved(
                sign(bill("c2", INSURER, "Glucose", prior)),
                sign(bill("c3", INSURER, "Insulin", prior)),
                "replaced-twice");
    }

    @Test
    void reviewersApproveOnlyTheFirstOfTwoRefunds() {
        write(OFFICE, payment("copay", "c1", 25));

        assertOnlyFirstIsApproved(
                sign(payment("refund", "c1", -25)), sign(payment("again", "c1", -25)), "refund-exceeds-payments");
    }

    @Test
    void insurerDoesNotRefuseARefundOfAPaymentThatItCannotRead() {
        write(OFFICE, bill("c2", SECOND, "HbA1c"));
        write(OFFICE, payment("copay", "c2", 25));
        ProposalSubmitted refund = sign(payment("refund", "c1", -25));

        assertThat(List.of(A, INSURER, SECOND)).allSatisfy(reviewer -> assertApproves(reviewer, refund));
        assertThat(refusal(A, sign(payment("again", "c1", -1)))).containsExactly("refund-exceeds-payments");
    }

    private void assertOnlyFirstIsApproved(ProposalSubmitted first, ProposalSubmitted second, String reason) {
        for (String reviewer : List.of(A, B, INSURER)) {
            assertApproves(reviewer, first);
            assertThat(refusal(reviewer, second)).containsExactly(reason);
        }
    }

    private void assertApproves(String reviewer, ProposalSubmitted change) {
        assertThat(member(reviewer).receive(change)).containsInstanceOf(ReviewResponse.Approval.class);
    }

    private ProposalSubmitted sign(Content.Entry entry) {
        return member(OFFICE).signUnresolved(InMemoryConsortium.change(card, entry));
    }

    private static Content.Entry bill(String id, String payer, String service, String... more) {
        String fields = """
                'status':'active','total':{'value':200},%s,
                'item':[{'sequence':1,'productOrService':{'text':'%s'},'servicedDate':'2026-04-02'}]
                """.formatted(insurer(payer), service);
        return entry("Claim", id, more.length == 0 ? fields : fields + "," + String.join(",", more));
    }

    private static Content.Entry payment(String id, String claim, int amount) {
        return entry("PaymentReconciliation", id, """
                'status':'active','detail':[{'type':{'coding':[{'system':'%s','code':'patient-payment'}]},
                'request':{'reference':'Claim/%s'},'amount':{'value':%d}}]
                """.formatted(PostingType.SYSTEM, claim, amount));
    }
}
