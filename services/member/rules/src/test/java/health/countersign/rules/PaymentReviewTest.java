package health.countersign.rules;

import static health.countersign.rules.BillingFixture.action;
import static health.countersign.rules.BillingFixture.claim;
import static health.countersign.rules.BillingFixture.correction;
import static health.countersign.rules.BillingFixture.notice;
import static health.countersign.rules.BillingFixture.response;
import static health.countersign.rules.BillingFixture.usd;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.accounts.account.PostingType;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests the review of payments and of the office's actions for a claim of 200. */
class PaymentReviewTest {

    private final BillingFixture card = new BillingFixture(claim("c1", 200));

    @Test
    void aSharedNumberMeansTheClaimThatIsStillOpen() {
        card.store(correction("c2", "2026-04-11", 40));
        assertThat(card.refusals(byNumber(notice("n1", 40)))).isEmpty();
        assertThat(card.refusals(byNumber(notice("n1", 200)))).containsExactly("payment-exceeds-claim");

        card.store(correction("c3", "2026-04-12", 60));
        assertThat(card.refusals(byNumber(notice("n1", 60)))).isEmpty();
        assertThat(card.remarks(byNumber(notice("n1", 60)))).isEmpty();
    }

    @Test
    void aPaymentFromBeforeTheCorrectionStaysWithTheOriginal() {
        card.store(byNumber(notice("n0", 200)), correction("c2", "2026-05-01", 40));
        assertThat(card.refusals(byNumber(notice("n1", 40)).put("created", "2026-05-02")))
                .isEmpty();
    }

    @Test
    void anAmbiguousNumberIsRemarkedBecauseNoAccountGetsThePayment() {
        card.store(correction("c2", "2026-04-10", 40).without("related"));
        assertThat(card.remarks(byNumber(notice("n1", 40)))).containsExactly("payment-names-no-claim");
    }

    @Test
    void countsPaymentsThatNameOnlyTheResponseOrAnAbsoluteUrl() {
        ObjectNode byResponse = notice("n1", 100).without("request");
        byResponse.withObject("/response").put("reference", "ClaimResponse/r1");
        ObjectNode byUrl = notice("n2", 100);
        byUrl.withObject("/request").put("reference", "https://records.example.org/fhir/Claim/c1");
        card.store(response("r1", 200, 200), byResponse, byUrl);

        assertThat(card.refusals(notice("n3", 100))).containsExactly("payment-exceeds-claim");
    }

    @Test
    void acceptsEqualInstallments() {
        card.store(notice("n1", 20).put("paymentDate", "2026-04-25"), action("a1", PostingType.PATIENT_PAYMENT, 20));
        ObjectNode otherReceipt = action("a2", PostingType.PATIENT_PAYMENT, 20);
        otherReceipt.withObject("/paymentIdentifier").put("value", "R-2");

        assertThat(card.refusals(
                        notice("n2", 20).put("paymentDate", "2026-05-25"),
                        otherReceipt,
                        action("a3", PostingType.PATIENT_PAYMENT, 20).put("paymentDate", "2026-05-25"),
                        action("refund", PostingType.PATIENT_PAYMENT, -20)))
                .isEmpty();
    }

    @Test
    void refusesTheSameReceiptOrCheckAgain() {
        ObjectNode check = action("k1", PostingType.CHECK_LINE, 100);
        check.withObject("/detail/0").remove("type");
        card.store(action("a1", PostingType.PATIENT_PAYMENT, 20), check, action("l1", PostingType.CHECK_LINE, 5));

        assertThat(card.refusals(action("a2", PostingType.PATIENT_PAYMENT, 20))).containsExactly("paid-twice");
        assertThat(card.refusals(check.deepCopy().put("id", "k2"))).containsExactly("paid-twice");
        assertThat(card.refusals(action("l2", PostingType.CHECK_LINE, 5))).isEmpty();
    }

    @Test
    void patientAndSecondaryPayerMayBothPayTheCopay() {
        ObjectNode primary = response("r1", 200, 160);
        primary.withObject("/adjudication/0/category/coding/0").put("code", "PR");
        primary.withObject("/adjudication/0/reason/coding/0").put("code", "3");
        card.store(primary, notice("copay", 40), notice("primary", 160));
        assertThat(card.refusals(notice("again", 40))).containsExactly("payment-exceeds-claim");

        ObjectNode secondary = response("r2", 200, 40);
        secondary.withObject("/insurer/identifier").put("value", "70002");
        card.store(secondary);
        assertThat(card.refusals(notice("secondary", 40))).isEmpty();
        assertThat(card.refusals(notice("secondary", 41))).containsExactly("payment-exceeds-claim");
    }

    @ParameterizedTest
    @EnumSource(PostingType.class)
    void anActionMayReferToAReplacedClaim(PostingType type) {
        card.store(correction("c2", "2026-04-11", 40));
        assertThat(card.refusals(action("a1", type, 20))).isEmpty();
    }

    @Test
    void refusesActionsThatTheAccountWouldDropOrMisread() {
        ObjectNode inEuros = action("a1", PostingType.WRITE_OFF, 20);
        inEuros.withObject("/detail/0/extension/0/valueMoney").put("currency", "EUR");
        ObjectNode asMoney = action("a1", PostingType.WRITE_OFF, 20);
        asMoney.withObject("/detail/0").set("amount", usd(20));
        ObjectNode unknown = action("a1", PostingType.PATIENT_PAYMENT, 20);
        unknown.withObject("/detail/0/type/coding/0").put("code", "writeoff");

        assertThat(List.of(
                        inEuros,
                        asMoney,
                        unknown,
                        action("a1", PostingType.WRITE_OFF, -20),
                        action("a1", PostingType.PATIENT_WRITE_OFF, 0),
                        action("a1", PostingType.PATIENT_PAYMENT, 0)))
                .allSatisfy(invalid -> assertThat(card.refusals(invalid)).containsExactly("posting-invalid"));
    }

    @Test
    void aPaymentWithASharedNumberIsCheckedAgainstTheClaimOfItsResponse() {
        card.store(response("r1", 200, 140), correction("c2", "2026-05-01", 40));
        ObjectNode deposit =
                byNumber(notice("n1", 140)).put("created", "2026-05-02").put("paymentDate", "2026-04-25");
        deposit.withObject("/response").put("reference", "ClaimResponse/r1");

        assertThat(card.refusals(deposit)).isEmpty();
    }

    private static ObjectNode byNumber(ObjectNode notice) {
        notice.putObject("request").putObject("identifier").put("value", "N-c1");
        return notice;
    }
}
