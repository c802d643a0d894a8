package health.countersign.accounts.account;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the account of a charge of 200 that the patient pays herself. */
class SelfPayTest {
    private final AccountFixture entries = new AccountFixture();
    private final ObjectNode claim = entries.claim("c1", "A", 1, "99214=200");

    @ParameterizedTest
    @CsvSource({"/insurer, Self-pay", "/insurance/0/coverage, SELF PAY", "/insurance/0/coverage, Private pay"})
    void patientOwesTheChargeUntilSheHasPaidIt(String element, String name) {
        claim.remove("insurer");
        claim.withObject(element).put("display", name);
        entries.action("p1", "c1", PostingType.PATIENT_PAYMENT, 50);

        assertThat(entries.claims()).containsExactly("c1 paid-in-part 50 150");
        assertThat(entries.debts()).containsExactly("PATIENT 150");

        entries.notice("p2", "c1", 150);

        assertThat(entries.claims()).containsExactly("c1 paid 200 0");
        assertThat(entries.debts()).isEmpty();
    }

    @Test
    void selfPayClaimIsNotPaidWhileAnInsurerOwesItsCharge() {
        entries.claim("c2", "", 2, "99214=200").putObject("insurer").put("display", "Self-pay");

        assertThat(entries.claims()).containsExactly("c1 submitted 0 200", "c2 paid-in-part 0 0");
    }

    @Test
    void namedInsurerOwesTheChargeWhateverTheCoverageIsCalled() {
        claim.withObject("/insurance/0/coverage").put("display", "Self-pay");

        assertThat(entries.debts()).containsExactly("A 200");
    }
}
