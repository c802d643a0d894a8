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
import health.countersign.domain.Digest;
import health.countersign.domain.EpochStartAttestation;
import health.countersign.domain.Event;
import health.countersign.domain.OrganizationId;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class AmendmentTrackerTest {
    private static final LedgerConsortiumFixture CONSORTIUM = FIRST.fixture();

    private final AmendmentTracker tracker = new AmendmentTracker(FIRST.epoch(), CONSORTIUM.ed25519());

    @Test
    void mergesSeparatelySignedCopies() {
        Amendment amendment = FIRST.amend().unsigned();

        receive(FIRST.signed(amendment, BILLING, CLINIC), FIRST.signed(amendment, CLINIC, HOSPITAL_A));

        assertThat(tracker.find(amendment.fingerprint()).orElseThrow().missing())
                .containsExactly(HOSPITAL_B, INSURER);
        assertThat(tracker.statusOf(FIRST.signed(amendment, HOSPITAL_B, INSURER))
                        .orElseThrow()
                        .isComplete())
                .isTrue();
        assertThat(tracker.candidatesAfter(FIRST.epoch())).singleElement().matches(status -> !status.isComplete());
    }

    @Test
    void ignoresAmendmentsThatAreInvalidOrNotSignedByMember() {
        tracker.registerEpochs(SECOND.epoch());

        receive(
                SECOND.amend().unsigned(),
                SECOND.amend().features().agreed(),
                SECOND.accepted(SECOND.amend().joining(PHARMACY, "medical").unsigned(), PHARMACY),
                SECOND.accepted(SECOND.amend().rotatingKeys(CLINIC).unsigned(), CLINIC));

        assertThat(tracker.candidatesAfter(SECOND.epoch())).isEmpty();
    }

    @Test
    void floodingMemberCannotEvictItsOwnExpulsion() {
        tracker.registerEpochs(SECOND.epoch());
        Amendment expulsion = SECOND.amend().without(HOSPITAL_B).unsigned();
        receive(SECOND.signed(expulsion, CLINIC));

        for (int i = 0; i < 20; i++) {
            Amendment noise = SECOND.amend()
                    .joining(new OrganizationId("new-" + i), "medical")
                    .unsigned();
            receive(SECOND.signed(noise, HOSPITAL_B));
        }
        receive(SECOND.signed(expulsion, BILLING, INSURER));

        assertThat(tracker.find(expulsion.fingerprint()).orElseThrow().isComplete())
                .isTrue();
        assertThat(tracker.candidatesAfter(SECOND.epoch())).hasSize(1 + 16);
    }

    @Test
    void onlyValidWitnessesOfLaneZeroAdvanceEpoch() {
        Digest fingerprint = SECOND.amendment().fingerprint();
        receive(SECOND.amendment());

        receive(SECOND.witness(1, CLINIC));
        receive(SECOND.witness(LedgerConsortiumFixture.LANES, CLINIC));
        receive(new EpochStartAttestation(
                0, fingerprint, INSURER, SECOND.witness(0, CLINIC).signature()));

        assertThat(tracker.witnessedEpoch().version()).isEqualTo(1);
        assertThat(tracker.witnesses(fingerprint, 1)).containsExactly(CLINIC);
        assertThat(tracker.witnesses(fingerprint, LedgerConsortiumFixture.LANES))
                .isEmpty();
        receive(SECOND.witness(0, INSURER));
        assertThat(tracker.witnessedEpoch().version()).isEqualTo(2);
    }

    @Test
    void choosesValidAmendmentWithMostWitnesses() {
        TestEpoch one = SECOND.next(SECOND.amend().without(HOSPITAL_B).agreed());
        TestEpoch other = SECOND.next(SECOND.amend().rotatingKeys(CLINIC).agreed());
        receive(SECOND.amendment(), one.amendment(), other.amendment());

        Stream.of(
                        SECOND.witness(0, CLINIC),
                        one.witness(0, BILLING),
                        other.witness(0, CLINIC),
                        other.witness(0, INSURER))
                .forEach(this::receive);

        assertThat(tracker.witnessedEpoch().amendments()).containsExactly(SECOND.amendment(), other.amendment());
    }

    private void receive(Amendment... amendments) {
        Stream.of(amendments).map(Event.AmendmentSigned::new).forEach(tracker::accept);
    }

    private void receive(EpochStartAttestation witness) {
        tracker.accept(new Event.EpochEntered(witness));
    }
}
