package health.countersign.app.spill;

import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;

/** Creates SHA-256 digests for input that is hashed piece by piece. */
public final class Sha256Factory {
    private Sha256Factory() {}

    public static MessageDigest create() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException impossible) {
            throw new IllegalStateException("every Java platform must support SHA-256", impossible);
        }
    }
}
