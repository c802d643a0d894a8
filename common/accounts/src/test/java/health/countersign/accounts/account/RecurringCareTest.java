package health.countersign.accounts.account;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.LocalDate;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests accounts with many claims for one visit, as for dialysis or a long stay. */
class RecurringCareTest {
    private static final LocalDate START = LocalDate.of(2026, 1, 1);

    private final AccountFixture account = new AccountFixture();

    @ParameterizedTest
    @ValueSource(strings = {"90999", "G0257"})
    void secondaryClaimTakesOverOnlyThePatientsShareOfItsOwnSession(String secondaryCode) {
        for (int session = 0; session < 10; session++) {
            bill("c" + session, "P", 1, "90999", session);
            account.response("r" + session, "c" + session, "P", 112, "CO 45 60", "PR 2 28");
        }

        bill("s3", "S", 2, secondaryCode, 3);

        assertThat(account.debts()).containsExactlyInAnyOrder("PATIENT 252", "S 28");

        account.response("t3", "s3", "S", 28, "OA 23 172");

        assertThat(account.claims())
                .filteredOn(claim -> claim.endsWith(" 0"))
                .containsExactly("c3 paid 112 0", "s3 paid 28 0");
    }

    private void bill(String id, String payer, int rank, String code, int session) {
        account.claim(id, payer, rank, code + "=200")
                .withObject("/item/0")
                .put("servicedDate", START.plusDays(session).toString());
    }
}
