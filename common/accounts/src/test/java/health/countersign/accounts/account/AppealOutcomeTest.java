package health.countersign.accounts.account;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests the outcomes of appeals for a charge of 200. An outcome is written as "outcome paid-before paid-after". */
class AppealOutcomeTest {
    private final AccountFixture entries = new AccountFixture();

    @BeforeEach
    void bill() {
        entries.claim("c1", "A", 1, "99213=200");
    }

    @Test
    void eachAppealKeepsItsOwnAnswer() {
        entries.response("r1", "c1", "A", 0, "CO 50 200");
        appeal("a1", "r1");
        assertThat(outcomes()).containsExactly("pending 0 0");
        entries.response("r2", "c1", "A", 0, "CO 50 -200");
        assertThat(outcomes()).containsExactly("reversed 0 0");
        entries.response("r3", "c1", "A", 0, "CO 50 200.00");
        appeal("a2", "r3");
        assertThat(outcomes()).containsExactly("upheld 0 0", "pending 0 0");

        entries.response("r4", "c1", "A", 0, "CO 50 -200");
        entries.response("r5", "c1", "A", 150, "CO 45 50");
        assertThat(outcomes()).containsExactly("upheld 0 0", "changed 0 150");
    }

    @Test
    void paymentWithoutAReversalChangesADenial() {
        entries.response("r1", "c1", "A", 0, "CO 50 200");
        appeal("a1", "r1");
        entries.response("r2", "c1", "A", 200);

        assertThat(outcomes()).containsExactly("changed 0 200");
    }

    @Test
    void otherReasonIsAChange() {
        entries.response("r1", "c1", "A", 0, "CO 50 200");
        appeal("a1", "r1");
        entries.response("r2", "c1", "A", 0, "CO 50 -200");
        entries.response("r3", "c1", "A", 0, "PR 204 200");

        assertThat(outcomes()).containsExactly("changed 0 0");
    }

    @Test
    void repeatingBothPartsOfASplitClaimUpholdsIt() {
        AccountFixture.part(entries.response("paid", "c1", "A", 140), 140);
        AccountFixture.part(entries.response("denied", "c1", "A", 0, "CO 50 60"), 60);
        appeal("a1", "denied");
        AccountFixture.part(entries.response("r1", "c1", "A", -140), -140);
        AccountFixture.part(entries.response("r2", "c1", "A", 0, "CO 50 -60"), -60);
        AccountFixture.part(entries.response("r3", "c1", "A", 140), 140);
        AccountFixture.part(entries.response("r4", "c1", "A", 0, "CO 50 60"), 60);

        assertThat(outcomes()).containsExactly("upheld 140 140");
    }

    @Test
    void writeOffClosesAnUnansweredAppeal() {
        entries.response("r1", "c1", "A", 0, "CO 50 200");
        appeal("a1", "r1");
        entries.action("w1", "c1", PostingType.WRITE_OFF, 200);

        assertThat(outcomes()).containsExactly("closed 0 0");
    }

    private void appeal(String id, String response) {
        entries.action(id, "c1", PostingType.APPEAL, 0)
                .putObject("response")
                .put("reference", "ClaimResponse/" + response);
    }

    private List<String> outcomes() {
        return entries.summary("c1").appeals().stream()
                .map(appeal -> "%s %d %d"
                        .formatted(
                                appeal.outcome().wire(),
                                Appeal.paid(appeal.before()).intValue(),
                                Appeal.paid(appeal.after()).intValue()))
                .toList();
    }
}
