package health.countersign.ledger;

/** A transaction that the ledger does not take, with the class of the error and a sentence. */
public final class InvalidTransactionException extends RuntimeException {
    private final BigchainDbError error;

    public InvalidTransactionException(BigchainDbError error, String sentence) {
        super(sentence);
        this.error = error;
    }

    public BigchainDbError error() {
        return error;
    }

    /** The sentence as BigchainDB's HTTP API puts it. */
    public String answer() {
        return error == BigchainDbError.SCHEMA
                ? "Invalid transaction schema: " + getMessage()
                : "Invalid transaction (%s): %s".formatted(error.wireName(), getMessage());
    }
}
