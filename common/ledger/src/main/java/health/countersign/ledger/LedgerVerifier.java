package health.countersign.ledger;

import health.countersign.domain.Amendment;
import health.countersign.domain.Batch;
import health.countersign.domain.BatchValidator.ChangeVerdict;
import health.countersign.domain.BatchValidityCondition;
import health.countersign.domain.Consortium;
import health.countersign.domain.LaneState;
import health.countersign.domain.MalformedException;
import health.countersign.domain.MutableLaneState;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.ProtocolFeature;
import health.countersign.domain.SignatureVerifier;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Supplier;

/**
 * Verifies the transactions on the ledger, trusting only the consortium's founding document. A transaction can be on
 * the ledger and still be invalid, so each one is checked against the rules of its epoch. The caller must already have
 * checked the founders' signatures on the document ({@link Consortium#signedByAll}).
 */
public final class LedgerVerifier {
    private final Consortium consortium;
    private final SignatureVerifier signatures;
    private final EpochRegistry epochs;

    public LedgerVerifier(Consortium consortium, SignatureVerifier signatures) {
        this.consortium = consortium;
        this.signatures = signatures;
        this.epochs = new EpochRegistry(consortium, signatures);
    }

    /**
     * Returns the epochs that this verifier knows. An epoch is known once the verifier has read it from lane 0, or once
     * a caller has registered it.
     */
    public EpochRegistry epochs() {
        return epochs;
    }

    /**
     * Verifies a lane's transactions in order, starting with the first. Verification stops at a transaction that uses
     * an unknown protocol feature.
     *
     * <p>Verify lane 0 before the other lanes. The verifier learns the versions of the consortium document from lane 0,
     * and stops verifying any other lane at the first version that it has not learned.
     */
    public LaneVerdict verifyLane(int lane, Iterable<Transaction> chain) {
        MutableLaneState state =
                MutableLaneState.genesis(lane, consortium.lanes().get(lane));
        List<TransactionVerificationResult> verdicts = new ArrayList<>();
        for (Transaction tx : chain) {
            try {
                verdicts.add(verdicts.isEmpty() ? verifyGenesis(tx, lane) : verify(tx, state));
            } catch (UnsupportedTransactionException unsupported) {
                verdicts.add(failed(tx, state.seq() + 1, unsupported.violation()));
                break;
            }
        }
        return new LaneVerdict(lane, state.head(), verdicts);
    }

    /**
     * Verifies a lane's first (genesis) transaction. Its id must be listed in the consortium file, its content must
     * match the consortium document, and the founding members must have signed it.
     */
    public TransactionVerificationResult verifyGenesis(Transaction tx, int lane) {
        LaneTransactionBuilder transactions = epochs.at(1).transactions();
        TransactionBody expected = transactions.genesis(lane);
        Optional<LedgerViolation> violation = Optional.empty();
        if (!tx.id().equals(consortium.lanes().get(lane))) {
            violation = Optional.of(LedgerViolation.UNKNOWN_LANE);
        } else if (!expected.text().equals(tx.body().text()) || !fulfills(tx, transactions.genesisCondition())) {
            violation = Optional.of(LedgerViolation.GENESIS);
        }
        return new TransactionVerificationResult(tx.id(), 0, violation, List.of());
    }

    /**
     * Verifies the next transaction of a lane and applies each valid change to the lane's state.
     *
     * <p>The ledger cannot undo a committed transaction. Even an invalid transaction therefore becomes the lane's
     * latest, provided that it spends the output of the previous one.
     *
     * @throws UnsupportedTransactionException if this verifier cannot decide whether the transaction is valid; the
     *     state is then unchanged
     */
    public TransactionVerificationResult verify(Transaction tx, MutableLaneState state) {
        return verify(tx, state, () -> verifyBatch(tx, state));
    }

    /**
     * Verifies and applies the next transaction of a lane without validating its batch again. The caller must already
     * have validated the batch against the lane's current state.
     */
    public TransactionVerificationResult verify(Transaction tx, MutableLaneState state, Batch validated) {
        return verify(tx, state, () -> {
            validated.changes().forEach(change -> state.apply(change.proposal()));
            List<ChangeVerdict> verdicts = validated.changes().stream()
                    .map(change -> new ChangeVerdict(change, Optional.empty()))
                    .toList();
            return new TransactionVerificationResult(tx.id(), state.seq() + 1, Optional.empty(), verdicts);
        });
    }

    private TransactionVerificationResult verify(
            Transaction tx, MutableLaneState state, Supplier<TransactionVerificationResult> batch) {
        OutputReference head = new OutputReference(state.head(), 0);
        if (!tx.parent().filter(head::equals).isPresent()) {
            return failed(tx, state.seq() + 1, LedgerViolation.BROKEN_CHAIN);
        }
        Optional<Amendment> amendment = Batch.amendmentIn(tx.metadata());
        LaneSpendingCondition lock = epochs.at(state.version()).transactions().lock();
        Optional<LedgerViolation> inputViolation = inputViolation(tx, state.lane(), lock);
        if (inputViolation.isEmpty() && isOfLaterFormat(tx, state)) {
            throw UnsupportedTransactionException.unknownFeature();
        }
        TransactionVerificationResult verdict = inputViolation
                .map(violation -> failed(tx, state.seq() + 1, violation))
                .or(() -> amendment.map(next -> verifyEpoch(tx, state, lock, next)))
                .or(() -> outputViolation(tx, lock, lock).map(violation -> failed(tx, state.seq() + 1, violation)))
                .orElseGet(batch);
        state.advance(tx.id());
        return verdict;
    }

    /**
     * Verifies a transaction that amends the consortium document. The amendment takes effect on the lane if both of
     * these conditions hold:
     *
     * <ul>
     *   <li>The amendment is valid.
     *   <li>The transaction's output can be spent only by the signers that the amended document requires.
     * </ul>
     *
     * <p>If the transaction breaks any other rule, the violation is reported, but the amendment still takes effect.
     */
    private TransactionVerificationResult verifyEpoch(
            Transaction tx, MutableLaneState state, LaneSpendingCondition lock, Amendment amendment) {
        long seq = state.seq() + 1;
        if (state.lane() > 0
                && epochs.amendmentAfter(state.version()).isEmpty()
                && AmendmentSignatureCounter.isValid(epochs.at(state.version()).epoch(), amendment, signatures)) {
            throw UnsupportedTransactionException.early();
        }
        if (!epochs.admits(state, amendment)) {
            return failed(tx, seq, LedgerViolation.of(BatchValidityCondition.AMENDMENT));
        }
        if (!ProtocolFeature.supportedNames().containsAll(amendment.features())) {
            throw UnsupportedTransactionException.unknownFeature();
        }
        LaneSpendingCondition next = LaneSpendingCondition.of(amendment.document());
        if (!tx.outputs().get(0).condition().equals(next.condition())) {
            return failed(tx, seq, LedgerViolation.of(BatchValidityCondition.LOCK));
        }
        Optional<LedgerViolation> violation =
                outputViolation(tx, lock, next).or(() -> placementViolation(Batch.of(tx.metadata()), state));
        epochs.enter(amendment);
        state.enter(amendment.version());
        return new TransactionVerificationResult(tx.id(), seq, violation, List.of());
    }

    /**
     * Checks that the transaction correctly spends the output of the lane's previous transaction. Returns the
     * violation, if any.
     */
    private Optional<LedgerViolation> inputViolation(Transaction tx, int lane, LaneSpendingCondition lock) {
        if (!tx.assetId().equals(consortium.lanes().get(lane))) {
            return Optional.of(LedgerViolation.UNKNOWN_LANE);
        }
        if (tx.inputs().size() != 1
                || tx.outputs().size() != 1
                || tx.outputs().get(0).amount() != 1) {
            return Optional.of(LedgerViolation.SHAPE);
        }
        if (!fulfills(tx, lock.condition())) {
            return Optional.of(LedgerViolation.FULFILLMENT);
        }
        return satisfiesSealPolicy(tx.fulfillments().get(0), lock)
                ? Optional.empty()
                : Optional.of(LedgerViolation.SEALS);
    }

    /**
     * Checks that the transaction's output requires the expected signers for the lane's next transaction. Also checks
     * that the public keys that the transaction declares match those in its spending conditions. Returns the violation,
     * if any.
     */
    private static Optional<LedgerViolation> outputViolation(
            Transaction tx, LaneSpendingCondition spent, LaneSpendingCondition next) {
        return tx.outputs().get(0).condition().equals(next.condition())
                ? TransactionKeyConsistencyCheck.violation(tx, List.of(Output.of(spent.condition())))
                : Optional.of(LedgerViolation.of(BatchValidityCondition.LOCK));
    }

    private TransactionVerificationResult verifyBatch(Transaction tx, MutableLaneState state) {
        Batch batch;
        try {
            batch = Batch.of(tx.metadata());
        } catch (MalformedException | IllegalArgumentException notABatch) {
            return failed(tx, state.seq() + 1, LedgerViolation.METADATA);
        }
        Optional<LedgerViolation> misplaced = usesOriginalProtocol(state) && usesLaterFeature(batch)
                ? Optional.of(LedgerViolation.METADATA)
                : placementViolation(batch, state);
        return misplaced.isPresent()
                ? failed(tx, state.seq() + 1, misplaced.get())
                : new TransactionVerificationResult(
                        tx.id(),
                        state.seq() + 1,
                        Optional.empty(),
                        epochs.at(state.version()).validator().validateAndApply(batch, state));
    }

    private Optional<LedgerViolation> placementViolation(Batch batch, LaneState state) {
        return epochs.at(state.version()).validator().placementViolations(batch, state).stream()
                .findFirst()
                .map(LedgerViolation::of);
    }

    /**
     * Returns whether the batch uses a format that the original protocol does not have. While that protocol applies,
     * all changes of such a batch are invalid.
     */
    private static boolean usesLaterFeature(Batch batch) {
        return !batch.numbers().isEmpty()
                || batch.changes().stream()
                        .anyMatch(change -> change.header().extensions().version() > 1);
    }

    /**
     * Returns whether the transaction's batch is in a format that is too new for this program. Newer formats require a
     * protocol feature, so the result is always false while the original protocol applies.
     */
    private boolean isOfLaterFormat(Transaction tx, LaneState state) {
        return !usesOriginalProtocol(state)
                && tx.metadata() != null
                && tx.metadata().get("v") instanceof Long v
                && v > Batch.FORMAT;
    }

    private boolean usesOriginalProtocol(LaneState state) {
        return epochs.at(state.version()).epoch().usesOriginalProtocol();
    }

    private boolean fulfills(Transaction tx, SpendingCondition condition) {
        return tx.fulfillments().get(0).condition().equals(CryptoConditionCodec.fingerprint(condition))
                && FulfillmentVerifier.verifies(tx, 0, signatures);
    }

    /**
     * Returns whether the transaction's signers satisfy the seal policy, which defines who must sign a batch. Each
     * organization counts once. Either the signatures made with online seal keys, or those made with offline recovery
     * keys, must satisfy the policy on their own. The two kinds cannot be combined.
     */
    private static boolean satisfiesSealPolicy(Fulfillment fulfillment, LaneSpendingCondition lock) {
        for (LaneSpendingCondition.Branch branch : LaneSpendingCondition.Branch.values()) {
            NavigableSet<OrganizationId> organizations = new TreeSet<>();
            fulfillment
                    .signatures()
                    .forEach(signature ->
                            lock.owner(branch, signature.publicKey()).ifPresent(organizations::add));
            if (lock.satisfiedBy(organizations)) {
                return true;
            }
        }
        return false;
    }

    private static TransactionVerificationResult failed(Transaction tx, long seq, LedgerViolation violation) {
        return new TransactionVerificationResult(tx.id(), seq, Optional.of(violation), List.of());
    }
}
