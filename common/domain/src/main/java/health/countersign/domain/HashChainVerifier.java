package health.countersign.domain;

import java.util.Optional;

/**
 * Verifies a hash-chained log row by row, starting with the first. Each row's hash covers the previous row; see {@link
 * HashChainPosition}.
 */
public final class HashChainVerifier {
    private final Optional<String> checkpoint;
    private HashChainPosition end = HashChainPosition.EMPTY;
    private boolean isIntact = true;
    private boolean isFound;
    private long redacted;

    /**
     * Creates a verifier.
     *
     * @param checkpoint a row's hash that was saved earlier and must still occur in the log. Without it, the verifier
     *     cannot detect that the last rows were removed or that all rows were rewritten.
     */
    public HashChainVerifier(Optional<String> checkpoint) {
        this.checkpoint = checkpoint;
    }

    /**
     * The result of the verification.
     *
     * @param end the last row up to which the log is unmodified
     * @param isIntact whether the whole log is unmodified
     * @param hasCheckpoint whether a row has the checkpoint hash; also true if no checkpoint was given
     * @param redacted the number of rows up to {@code end} that an erasure redacted
     */
    public record AuditVerdict(HashChainPosition end, boolean isIntact, boolean hasCheckpoint, long redacted) {}

    /**
     * Verifies the next row of the log against its hash. Returns false if the row was modified, and then for every
     * following row as well.
     */
    public boolean accept(HashChainPosition position, Object row) {
        return advance(position, end.next(row).equals(position));
    }

    /**
     * Accepts a redacted row as the next row of the log. Its hash is not checked, because redaction changed the row
     * after it was hashed. The caller must have checked the redacted text. The next row's hash still covers this row's
     * original hash.
     */
    public boolean acceptRedacted(HashChainPosition position) {
        if (advance(position, position.length() == end.length() + 1)) {
            redacted++;
        }
        return isIntact;
    }

    private boolean advance(HashChainPosition position, boolean valid) {
        isIntact = isIntact && valid;
        if (isIntact) {
            end = position;
            isFound |= checkpoint.filter(end.head()::equals).isPresent();
        }
        return isIntact;
    }

    public AuditVerdict verdict() {
        return new AuditVerdict(end, isIntact, isFound || checkpoint.isEmpty(), redacted);
    }
}
