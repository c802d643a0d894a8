package health.countersign.ledger;

import health.countersign.domain.BatchValidityCondition;

/** The reason why data on the ledger is invalid, as a stable code and a human-readable description. */
public record LedgerViolation(String code, String description) {
    public static final LedgerViolation UNKNOWN_LANE = new LedgerViolation(
            "unknown-lane", "the transaction does not belong to any lane listed in the consortium file");
    public static final LedgerViolation GENESIS = new LedgerViolation(
            "genesis", "the lane does not start with the genesis transaction that all members signed");
    public static final LedgerViolation BROKEN_CHAIN = new LedgerViolation(
            "broken-chain", "the transaction does not spend the output of the previous transaction");
    public static final LedgerViolation SHAPE =
            new LedgerViolation("shape", "the transaction does not have exactly one input and one output of amount 1");
    public static final LedgerViolation FULFILLMENT = new LedgerViolation(
            "fulfillment", "the signatures are invalid or do not fulfill the condition of the spent output");
    public static final LedgerViolation SEALS = new LedgerViolation(
            "seals", "the organizations that signed the transaction do not satisfy the seal policy");
    public static final LedgerViolation OWNERS_BEFORE =
            new LedgerViolation("owners-before", "'owners_before' does not match the owners of the spent output");
    public static final LedgerViolation PUBLIC_KEYS =
            new LedgerViolation("public-keys", "'public_keys' does not match the keys in the output's condition");
    public static final LedgerViolation CONDITION_URI =
            new LedgerViolation("condition-uri", "'uri' does not match 'details' in the output's condition");
    public static final LedgerViolation METADATA =
            new LedgerViolation("metadata", "the transaction's metadata is not a batch of changes");
    public static final LedgerViolation EPOCH_EARLY =
            new LedgerViolation("epoch-early", "the lane enters a consortium version that lane 0 has not entered yet");
    public static final LedgerViolation UNKNOWN_FORM = new LedgerViolation(
            "unknown-form", "the transaction uses a protocol feature that requires a newer version of this program");

    /** Returns the violation that reports a failed condition. */
    public static LedgerViolation of(BatchValidityCondition condition) {
        return new LedgerViolation(condition.wire(), condition.description());
    }
}
