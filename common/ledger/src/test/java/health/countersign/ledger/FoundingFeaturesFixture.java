package health.countersign.ledger;

import static health.countersign.ledger.LedgerConsortiumFixture.BILLING;
import static health.countersign.ledger.LedgerConsortiumFixture.CLINIC;
import static health.countersign.ledger.LedgerConsortiumFixture.HOSPITAL_A;
import static health.countersign.ledger.LedgerConsortiumFixture.INSURER;

import health.countersign.domain.Amendment;
import health.countersign.domain.EndorsedChange;
import health.countersign.domain.Header;
import health.countersign.domain.Parties;
import health.countersign.domain.ProtocolFeature;
import java.util.List;

/** A consortium whose founding document enables all protocol features, with a lane for comparing verifiers. */
public final class FoundingFeaturesFixture {
    public static final TestEpoch FOUNDED =
            TestEpoch.first(LedgerConsortiumFixture.withFeatures(ProtocolFeature.supportedNames()));

    /** A founding that enables a feature of a later release. */
    public static final TestEpoch UNKNOWN = TestEpoch.first(LedgerConsortiumFixture.withFeatures(List.of("later")));

    private FoundingFeaturesFixture() {}

    /**
     * Builds lane 0. Transaction 2, a batch without sequence numbers, and transaction 4, an amendment that drops
     * features, are invalid. A handover in version 1 is valid, and so is a first amendment that only a majority signs
     * and that hides withheld entries.
     */
    public static TestLaneBuilder lane() {
        Header opening = FOUNDED.opening(LedgerConsortiumFixture.card(0), Parties.ALL, HOSPITAL_A);
        TestLaneBuilder lane = new TestLaneBuilder(FOUNDED, 0).add(FOUNDED.endorsed(opening));
        List<EndorsedChange> addition =
                List.of(FOUNDED.endorsed(FOUNDED.addition(opening.card(), Parties.ALL, CLINIC)));
        lane.add(FOUNDED.seal(FOUNDED.draft(lane.batch(addition, List.of(), List.of(), null))));
        lane.add(FOUNDED.endorsed(FOUNDED.handover(opening, HOSPITAL_A, CLINIC, HOSPITAL_A, INSURER)));
        Amendment dropping = FOUNDED.amend().features("numbers").agreed();
        lane.add(FOUNDED.seal(FOUNDED.draft(lane.batch(List.of(), List.of(), List.of(), dropping))));
        Amendment hiding = FOUNDED.amend()
                .hidingWithheld()
                .sealing("2 of (clinic, hospital-a, insurer)")
                .unsigned();
        return lane.enter(FOUNDED.signed(hiding, BILLING, CLINIC, INSURER));
    }
}
