package health.countersign.domain;

import java.nio.charset.StandardCharsets;
import java.util.Locale;

/**
 * The kinds of data that are signed or hashed. Each kind has its own prefix, so that a signature for one kind is never
 * valid for another. The signed or hashed bytes are, in order:
 *
 * <ul>
 *   <li>The prefix {@code countersign/<kind>/v1}.
 *   <li>A zero byte.
 *   <li>The data as canonical JSON.
 * </ul>
 */
public enum SigningDomain {
    CHANGE,
    PROPOSAL,
    APPROVAL,
    REFUSAL,
    OBJECTION,
    WRAP,
    REQUEST,
    CONSORTIUM,
    ANNEX,
    MEMBER,
    AMENDMENT,
    EPOCH,
    ERASURE,
    TOUCH,
    COMMITMENT;

    private final String prefix = "countersign/" + name().toLowerCase(Locale.ROOT) + "/v1\0";

    /** Returns the bytes to sign or hash for the given tree. */
    public byte[] bytes(Object tree) {
        return (prefix + CanonicalJson.text(tree)).getBytes(StandardCharsets.UTF_8);
    }
}
