package health.countersign.ledger.tendermint;

import java.util.HexFormat;
import java.util.List;

/** Shared functions for parsing the JSON trees of a proof. */
final class ProofFieldParser {
    private ProofFieldParser() {}

    static List<?> tuple(Object tree, int size) {
        List<?> list = (List<?>) tree;
        if (list.size() != size) {
            throw new IllegalArgumentException("expected a list of %d elements".formatted(size));
        }
        return list;
    }

    /** Decodes lower-case hex digits. The string must encode exactly {@code length} bytes or be empty. */
    static byte[] hex(String hex, int length) {
        if (!hex.matches("[0-9a-f]*") || (!hex.isEmpty() && hex.length() != 2 * length)) {
            throw new IllegalArgumentException(
                    "expected %d bytes as lowercase hex digits, or an empty string".formatted(length));
        }
        return HexFormat.of().parseHex(hex);
    }

    static long nonNegative(long value) {
        if (value < 0) {
            throw new IllegalArgumentException("expected a non-negative number");
        }
        return value;
    }
}
