package health.countersign.accounts.account;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests that a posting is taken back by a reversal, and does not disappear. */
class ReversalPostingTest {

    private final AccountFixture entries = new AccountFixture();

    ReversalPostingTest() {
        entries.claim("c1", "A", 1, "99214=150", "93000=50");
    }

    @Test
    void paymentReversesTheDenialThatItReplaces() {
        entries.response("r1", "c1", "A", 0, "CO 45 60", "PR 96 140");
        List<Posting> before = postings();

        entries.response("r2", "c1", "A", 115, "CO 45 60", "PR 3 25");

        assertThat(postings()).containsAll(before);
        assertThat(reversals())
                .containsExactly("ClaimResponse/r2 ADJUSTMENT 60.00", "ClaimResponse/r2 TRANSFER -140.00");
        assertThat(entries.debts()).containsExactly("PATIENT 25");
    }

    @Test
    void denialAfterAPaymentPostsNothing() {
        entries.response("r1", "c1", "A", 115, "CO 45 60", "PR 3 25");
        List<Posting> before = postings();

        entries.response("r2", "c1", "A", 0, "PR 18 200");

        assertThat(postings()).isEqualTo(before);
    }

    @Test
    void editOfAClaimReversesItsChargeOnlyIfTheAmountOrThePayerChanges() {
        List<Posting> before = postings();
        entries.update("c1").withObject("/priority").put("text", "normal");
        assertThat(postings()).isEqualTo(before);

        entries.update("c1").withObject("/item/0/net").put("value", 130);
        entries.update("c1").withObject("/insurer/identifier").put("value", "B");

        assertThat(postings()).containsAll(before);
        assertThat(reversals()).containsExactly("Claim/c1 CHARGE -200.00", "Claim/c1 CHARGE -180.00");
        assertThat(entries.debts()).containsExactly("B 180");
    }

    @Test
    void draftHasNoChargeToReverse() {
        entries.get("c1").put("status", "draft");

        entries.update("c1").put("status", "active").withObject("/item/0/net").put("value", 130);

        assertThat(postings()).hasSize(1);
    }

    @Test
    void voidReversesTheAdjustmentsButNotThePayment() {
        entries.response("r1", "c1", "A", 115, "CO 45 60", "PR 3 25");
        List<Posting> before = postings();

        entries.update("c1").put("status", "cancelled");

        assertThat(postings()).containsAll(before);
        assertThat(reversals())
                .containsExactly("Claim/c1 CHARGE -200.00", "Claim/c1 ADJUSTMENT 60.00", "Claim/c1 TRANSFER -25.00");
        assertThat(postings()).last().extracting(Posting::kind).isEqualTo(Posting.Kind.REVERSAL);
        assertThat(entries.debts()).containsExactly("A -115");
    }

    @Test
    void linkReversesTheAdjustmentsOfADuplicateClaim() {
        entries.response("r1", "c1", "A", 140, "CO 45 60");
        entries.claim("c2", "A", 1, "99214=150", "93000=50").putObject("meta").put("source", "linked-card");
        entries.response("r2", "c2", "A", 140, "CO 45 60");

        assertThat(reversals()).containsExactly("Claim/c2 CHARGE -200.00", "Claim/c2 ADJUSTMENT 60.00");
    }

    @Test
    void reversalOfACrossoverDoesNotRepeatThePrimaryPayersAmounts() {
        entries.response("r1", "c1", "A", 112, "CO 45 60", "PR 2 28");
        entries.response("r2", "c1", "B", 28, "OA 23 172");

        entries.response("r3", "c1", "B", -28);

        assertThat(reversals()).containsExactly("ClaimResponse/r3 PAYMENT 28.00");
    }

    private List<Posting> postings() {
        return entries.book().accounts().get(0).postings();
    }

    /** Describes each reversal by its source, the kind of the reversed posting, and its amount. */
    private List<String> reversals() {
        return postings().stream()
                .flatMap(posting -> posting.reverses().stream()
                        .map(reversed -> posting.source().reference() + " " + reversed.kind() + " " + posting.amount()))
                .toList();
    }
}
