package health.countersign.domain;

import java.util.Arrays;

/**
 * The state of a tamper-evident, append-only log in which each row's hash covers the previous row. The hash is the
 * SHA-256 of the canonical JSON of {@code [number, previous hash, row]}.
 *
 * @param length the number of rows, which is also the number of the last row
 * @param head the hash of the last row; an empty string if there are no rows
 */
public record HashChainPosition(long length, String head) {
    public static final HashChainPosition EMPTY = new HashChainPosition(0, "");

    /** Returns the chain with one row appended. The row must be a tree that {@link CanonicalJson} accepts. */
    public HashChainPosition next(Object row) {
        long number = length + 1;
        return new HashChainPosition(
                number,
                Digest.of(CanonicalJson.bytes(Arrays.asList(number, head, row))).hex());
    }
}
