package health.countersign.app.proof;

import health.countersign.domain.BlockchainTrustAnchor;
import health.countersign.domain.Epoch;
import health.countersign.domain.SignatureVerifier;
import health.countersign.ledger.Transaction;
import health.countersign.ledger.tendermint.BlockProof;
import health.countersign.ledger.tendermint.CommitProofVerifier;
import health.countersign.ledger.tendermint.ProofError;
import health.countersign.ledger.tendermint.TransactionProof;
import java.io.IOException;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Verifies each block of a pack once, and verifies the proofs that a transaction is in one of these blocks. */
final class PackBlockVerifier {
    /**
     * The ledger's Tendermint chain id and validator nodes, with one element for each version of the consortium, oldest
     * first.
     */
    private final List<BlockchainTrustAnchor> chains;

    private final Map<BlockchainTrustAnchor, CommitProofVerifier> verifiers = new HashMap<>();
    private final Map<Long, VerifiedBlock> blocks = new HashMap<>();
    private long lastHeight = -1;

    /**
     * A ledger block whose signatures were checked against each known Tendermint validator set.
     *
     * @param flaws for each validator set, the verification error, or empty if that set signed the block
     */
    private record VerifiedBlock(BlockProof proof, Map<BlockchainTrustAnchor, Optional<ProofError>> flaws) {
        /**
         * Returns why the block failed verification, or empty if it is valid. The block must be signed by one of the
         * {@code allowed} Tendermint validator sets. At most one of them can match, because the block header identifies
         * the set that signed it.
         */
        Optional<ProofError> flaw(List<BlockchainTrustAnchor> allowed) {
            Optional<ProofError> wrongValidators = Optional.of(ProofError.VALIDATORS);
            return allowed.stream()
                    .map(flaws::get)
                    .filter(flaw -> !flaw.equals(wrongValidators))
                    .findFirst()
                    .orElse(wrongValidators);
        }
    }

    /**
     * The result of checking an inclusion proof: either the reason why it failed, or the time of the block that
     * contains the transaction.
     */
    record Proof(Optional<ProofError> flaw, Optional<Instant> time) {
        private static Proof failed(ProofError flaw) {
            return new Proof(Optional.of(flaw), Optional.empty());
        }
    }

    /**
     * Creates a verifier that checks blocks against the Tendermint validators listed in the consortium's current and
     * earlier versions.
     *
     * @param latest the consortium's latest epoch; the consortium must specify a Tendermint chain
     */
    PackBlockVerifier(Epoch latest, SignatureVerifier signatures) {
        this.chains =
                latest.all().stream().map(epoch -> epoch.chain().orElseThrow()).toList();
        chains.forEach(chain -> verifiers.put(chain, new CommitProofVerifier(chain, signatures)));
    }

    /**
     * Reads and verifies the pack's ledger blocks, one per line. It skips lines that are not a block in canonical JSON,
     * and blocks that are not in ascending order of height.
     */
    void read(PackLineReader lines) throws IOException {
        for (Optional<byte[]> line = lines.next(); line.isPresent(); line = lines.next()) {
            PackFormat.parseCanonical(line.get(), PackFormat.PROOF_LIMITS, BlockProof::of)
                    .filter(block -> block.header().height() > lastHeight)
                    .ifPresent(this::add);
        }
    }

    private void add(BlockProof block) {
        lastHeight = block.header().height();
        Map<BlockchainTrustAnchor, Optional<ProofError>> flaws = new HashMap<>();
        verifiers.forEach((chain, verifier) -> flaws.put(chain, verifier.findError(block)));
        blocks.put(lastHeight, new VerifiedBlock(block, flaws));
    }

    LedgerBlocksVerdict verdict() {
        BlockchainTrustAnchor latest = chains.get(chains.size() - 1);
        long validBlocks = blocks.values().stream()
                .filter(block -> block.flaw(chains).isEmpty())
                .count();
        return new LedgerBlocksVerdict(latest.chain(), latest.validators().size(), verifiers.size() > 1, validBlocks);
    }

    /**
     * Verifies the proof that a transaction is included in a ledger block.
     *
     * @param line the proof as a line of the pack, or empty if it is missing
     * @param version the consortium version in effect at the transaction. Each version lists the ledger nodes that sign
     *     blocks. The nodes of the previous and next versions are also accepted, because Tendermint does not switch
     *     nodes at the exact moment when a lane switches versions.
     */
    Proof verify(Optional<byte[]> line, Transaction tx, int version) {
        if (line.isEmpty()) {
            return Proof.failed(ProofError.MISSING);
        }
        Optional<TransactionProof> read =
                PackFormat.parseCanonical(line.get(), PackFormat.PROOF_LIMITS, TransactionProof::of);
        if (read.isEmpty()) {
            return Proof.failed(ProofError.UNREADABLE);
        }
        TransactionProof proof = read.get();
        if (!proof.matches(tx)) {
            return Proof.failed(ProofError.TRANSACTION);
        }
        VerifiedBlock block = blocks.get(proof.block());
        if (block == null) {
            return Proof.failed(ProofError.BLOCK);
        }
        return block.flaw(chains.subList(Math.max(0, version - 2), Math.min(chains.size(), version + 1)))
                .or(() -> CommitProofVerifier.findError(proof, block.proof()))
                .map(Proof::failed)
                .orElseGet(() -> new Proof(
                        Optional.empty(), Optional.of(block.proof().header().time())));
    }
}
