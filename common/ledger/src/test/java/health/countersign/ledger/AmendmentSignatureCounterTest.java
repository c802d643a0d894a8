package health.countersign.ledger;

import static health.countersign.ledger.LedgerConsortiumFixture.BILLING;
import static health.countersign.ledger.LedgerConsortiumFixture.CLINIC;
import static health.countersign.ledger.LedgerConsortiumFixture.HOSPITAL_A;
import static health.countersign.ledger.LedgerConsortiumFixture.HOSPITAL_B;
import static health.countersign.ledger.LedgerConsortiumFixture.INSURER;
import static health.countersign.ledger.LedgerConsortiumFixture.PHARMACY;
import static health.countersign.ledger.TestEpoch.FIRST;
import static health.countersign.ledger.TestEpoch.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.domain.Amendment;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class AmendmentSignatureCounterTest {
    private static final LedgerConsortiumFixture CONSORTIUM = FIRST.fixture();

    @Test
    void firstAmendmentRequiresAllRemainingMembers() {
        Amendment byFour = FIRST.signed(FIRST.amend().unsigned(), BILLING, CLINIC, HOSPITAL_A, HOSPITAL_B);

        AmendmentSigningStatus status = AmendmentSignatureCounter.of(FIRST.epoch(), byFour, CONSORTIUM.ed25519());

        assertThat(status.isComplete()).isFalse();
        assertThat(status.signed()).containsExactly(BILLING, CLINIC, HOSPITAL_A, HOSPITAL_B);
        assertThat(status.missing()).containsExactly(INSURER).isEqualTo(status.required());
        assertThat(isValid(FIRST, FIRST.signed(byFour, INSURER))).isTrue();
        assertThat(isValid(FIRST, FIRST.amend().without(HOSPITAL_B).agreed())).isTrue();
    }

    @Test
    void laterAmendmentsRequireMajorityEvenWithWeakerSealPolicy() {
        TestEpoch lax =
                SECOND.next(SECOND.amend().sealing("any(clinic, insurer)").agreed());
        Amendment byTwo = lax.signed(lax.amend().unsigned(), CLINIC, INSURER);

        assertThat(isValid(lax, byTwo)).isFalse();
        assertThat(isValid(lax, lax.signed(byTwo, BILLING))).isTrue();
    }

    @Test
    void requiresPreviousSealPolicy() {
        TestEpoch strict =
                SECOND.next(SECOND.amend().sealing("all(clinic, insurer)").agreed());
        Amendment without =
                strict.signed(strict.amend().sealing("any(clinic)").unsigned(), BILLING, CLINIC, HOSPITAL_A);

        assertThat(isValid(strict, without)).isFalse();
        assertThat(isValid(strict, strict.signed(without, INSURER))).isTrue();
    }

    @Test
    void expelledMemberCannotVeto() {
        Amendment expulsion = SECOND.amend().without(HOSPITAL_B).unsigned();

        assertThat(isValid(SECOND, SECOND.signed(expulsion, BILLING, CLINIC, INSURER)))
                .isTrue();
    }

    @Test
    void joiningMemberMustSignButHasNoVote() {
        Amendment joining = SECOND.amend().joining(PHARMACY, "medical").unsigned();
        Amendment invited = SECOND.signed(joining, BILLING, CLINIC, INSURER);

        assertThat(AmendmentSignatureCounter.of(SECOND.epoch(), invited, CONSORTIUM.ed25519())
                        .required())
                .containsExactly(PHARMACY);
        assertThat(isValid(SECOND, invited)).isFalse();
        assertThat(isValid(SECOND, SECOND.accepted(invited, PHARMACY))).isTrue();
        assertThat(isValid(SECOND, SECOND.accepted(SECOND.signed(joining, BILLING, CLINIC), PHARMACY)))
                .isFalse();
    }

    @Test
    void recoveryKeyRotationRequiresOldAndNewKey() {
        Amendment byOthers =
                SECOND.signed(SECOND.amend().rotatingKeys(CLINIC).unsigned(), BILLING, HOSPITAL_A, INSURER);

        assertThat(isValid(SECOND, SECOND.signed(byOthers, CLINIC))).isFalse();
        assertThat(isValid(SECOND, SECOND.accepted(byOthers, CLINIC))).isFalse();
        assertThat(isValid(SECOND, SECOND.accepted(SECOND.signed(byOthers, CLINIC), CLINIC)))
                .isTrue();
    }

    @Test
    void operationalKeyRotationRequiresOneSignatureByMember() {
        Amendment renewal =
                SECOND.amend().rotatingKeys(CLINIC, "approval", "seal").unsigned();

        assertThat(isValid(SECOND, SECOND.signed(renewal, BILLING, CLINIC, INSURER)))
                .isTrue();
        assertThat(isValid(SECOND, SECOND.signed(renewal, BILLING, HOSPITAL_A, HOSPITAL_B, INSURER)))
                .isFalse();
    }

    /**
     * A thief who steals a member's everyday signing keys cannot register new keys for that member. The attempt fails
     * even if most other members are tricked into signing the key rotation.
     */
    @Test
    void stolenOperationalKeyCannotRotateKeys() {
        Amendment byThief = SECOND.accepted(SECOND.amend().rotatingKeys(CLINIC).unsigned(), CLINIC);
        Amendment stolen = byThief.plusSignatures(Stream.of("approval", "seal")
                .map(use -> TestEpoch.signature(byThief, CLINIC, SECOND.key(CLINIC, use)))
                .toList());

        assertThat(isValid(SECOND, stolen)).isFalse();
        assertThat(isValid(SECOND, SECOND.signed(stolen, BILLING, HOSPITAL_A, INSURER)))
                .isFalse();
    }

    @Test
    void replacingLostRecoveryKeyRequiresAllOtherMembers() {
        Amendment asked = SECOND.accepted(SECOND.amend().rotatingKeys(CLINIC).unsigned(), CLINIC);
        Amendment byMost = SECOND.signed(asked, BILLING, HOSPITAL_A, INSURER);

        assertThat(isValid(SECOND, byMost)).isFalse();
        assertThat(isValid(SECOND, SECOND.signed(byMost, HOSPITAL_B))).isTrue();
    }

    @Test
    void aRecoveryKeyThatWasReplacedHasNoVote() {
        TestEpoch third = SECOND.next(SECOND.amend().rotatingKeys(CLINIC).agreed());
        Amendment byTwo = third.signed(third.amend().unsigned(), BILLING, INSURER);

        assertThat(isValid(third, SECOND.signed(byTwo, CLINIC))).isFalse();
        assertThat(isValid(third, third.signed(byTwo, CLINIC))).isTrue();
    }

    @Test
    void signaturesOverAnotherAmendmentAreDropped() {
        Amendment other = SECOND.amend().without(HOSPITAL_B).agreed();
        Amendment borrowed = SECOND.amend().unsigned().withSignatures(other.signatures());

        AmendmentSigningStatus status = AmendmentSignatureCounter.of(SECOND.epoch(), borrowed, CONSORTIUM.ed25519());

        assertThat(status.amendment().signatures()).isEmpty();
        assertThat(status.isComplete()).isFalse();
    }

    private static boolean isValid(TestEpoch before, Amendment amendment) {
        return AmendmentSignatureCounter.isValid(before.epoch(), amendment, CONSORTIUM.ed25519());
    }
}
