package health.countersign.lab.signin;

import health.countersign.domain.Digest;
import health.countersign.platform.settings.Secret;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;

/** Derives unguessable values from the secret in the consortium directory, so that they survive restarts. */
record SignInSecret(Secret secret) {
    String derive(String purpose) {
        return Digest.of((secret.reveal() + " " + purpose).getBytes(StandardCharsets.UTF_8))
                .hex();
    }

    /** Compares a value with the one derived for the purpose, in constant time. */
    boolean matches(String given, String purpose) {
        return MessageDigest.isEqual(
                given.getBytes(StandardCharsets.UTF_8), derive(purpose).getBytes(StandardCharsets.UTF_8));
    }
}
