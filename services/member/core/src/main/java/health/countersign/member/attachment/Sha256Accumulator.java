package health.countersign.member.attachment;

import health.countersign.domain.Digest;
import health.countersign.ledger.NativeCryptoProviderLoader;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.security.DigestInputStream;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.security.Provider;
import java.util.Optional;

/** Computes the SHA-256 and the length of bytes that arrive in chunks. */
public final class Sha256Accumulator {
    private static final String ALGORITHM = "SHA-256";
    private static final Optional<Provider> NATIVE_PROVIDER = NativeCryptoProviderLoader.of("MessageDigest", ALGORITHM);

    private final MessageDigest digest;
    private long bytes;

    Sha256Accumulator() {
        try {
            digest = NATIVE_PROVIDER.isPresent()
                    ? MessageDigest.getInstance(ALGORITHM, NATIVE_PROVIDER.get())
                    : MessageDigest.getInstance(ALGORITHM);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("this JVM does not provide SHA-256", e);
        }
    }

    /** Reads a stream to its end and returns its digest. */
    public static Digest of(InputStream in) throws IOException {
        Sha256Accumulator accumulator = new Sha256Accumulator();
        in.transferTo(new DigestOutputStream(OutputStream.nullOutputStream(), accumulator.digest));
        return accumulator.finish();
    }

    /**
     * Wraps a stream so that every byte read from it is added to this hash. Bytes read this way are not included in the
     * count that {@link #bytes} returns.
     */
    InputStream wrap(InputStream in) {
        return new DigestInputStream(in, digest);
    }

    void add(byte[] chunk) {
        digest.update(chunk);
        bytes += chunk.length;
    }

    long bytes() {
        return bytes;
    }

    Digest finish() {
        return Digest.ofBytes(digest.digest());
    }
}
