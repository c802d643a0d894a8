package health.countersign.validator;

import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.domain.ChangeId;
import health.countersign.domain.Proposal;
import health.countersign.ledger.LaneVerdict;
import health.countersign.ledger.LedgerVerifier;
import java.util.ArrayList;
import java.util.List;

/** Assertions on the final contents of the ledger. */
final class LedgerAssertions {
    private LedgerAssertions() {}

    /** Asserts that every lane is valid, and that the ledger holds each of these changes exactly once and no others. */
    static void assertEachOnceOnTheLedger(ValidatorFixture fixture, List<Proposal> proposals) {
        LedgerVerifier verifier = new LedgerVerifier(fixture.members.consortium(), MemberSigningFixture.ED25519);
        List<ChangeId> held = new ArrayList<>();
        for (int lane = 0; lane < fixture.members.document().lanes(); lane++) {
            LaneVerdict verdict = verifier.verifyLane(lane, fixture.chain(lane));
            assertThat(verdict.isValid()).isTrue();
            verdict.transactions()
                    .forEach(tx -> tx.changes()
                            .forEach(change -> held.add(change.change().id())));
        }
        assertThat(held)
                .containsExactlyInAnyOrderElementsOf(
                        proposals.stream().map(Proposal::id).toList());
    }
}
