package health.countersign.app.proof;

import health.countersign.ledger.LedgerViolation;
import health.countersign.ledger.Transaction;
import health.countersign.ledger.tendermint.ProofFlaw;
import java.io.IOException;
import java.util.Optional;

/** The proofs of one lane, taken one for each transaction; without blocks nothing is to be proven. */
final class LaneProofs {
    private final Optional<PackBlockVerifier> blocks;
    private final PackLines lines;

    LaneProofs(Optional<PackBlockVerifier> blocks, PackLines lines) {
        this.blocks = blocks;
        this.lines = lines;
    }

    /** What the pack proves of the lane's next transaction; nothing where nothing is to be proven. */
    PackBlockVerifier.Proof next(Transaction tx, long version) throws IOException {
        return blocks.isEmpty()
                ? new PackBlockVerifier.Proof(Optional.empty(), Optional.empty())
                : blocks.get().verify(lines.next(), tx, (int) version);
    }

    /** What is wrong with what follows the last transaction's proof. */
    Optional<LedgerViolation> surplus() throws IOException {
        return lines.next().map(more -> ProofFlaw.SURPLUS.violation());
    }
}
