package health.countersign.ledger;

import health.countersign.domain.Bytes;
import health.countersign.domain.PublicKey;
import health.countersign.domain.Signature;
import health.countersign.domain.SignatureVerifier;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.Provider;
import java.security.Security;
import java.security.SignatureException;
import java.security.spec.PKCS8EncodedKeySpec;
import java.security.spec.X509EncodedKeySpec;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Optional;

/**
 * Signs and verifies with Ed25519 (RFC 8032, using the verification equation without the cofactor). Verification gives
 * the same result on every machine, regardless of the crypto provider. To ensure this, it rejects the edge cases on
 * which providers disagree: public keys that fail full validation, and signatures that are degenerate or not
 * canonically encoded.
 */
public final class Ed25519 implements SignatureVerifier {
    private static final byte[] X509_PREFIX = HexFormat.of().parseHex("302a300506032b6570032100");
    private static final byte[] PKCS8_PREFIX = HexFormat.of().parseHex("302e020100300506032b657004220420");
    private static final int MAX_KEYS = 4_096;
    private static final int SEED_BYTES = 32;

    private final Provider provider;
    private final SynchronizedLruCache<PublicKey, Optional<SignatureInstancePool>> verifiers =
            new SynchronizedLruCache<>(MAX_KEYS);

    private Ed25519(Provider provider) {
        this.provider = provider;
    }

    /**
     * Uses the Amazon Corretto provider if its native library loads, and the JDK's provider otherwise. A verification
     * takes about 50 µs with Corretto and 900 µs with the JDK.
     */
    public static Ed25519 preferred() {
        return ofCorretto().orElseGet(Ed25519::ofJdk);
    }

    /** Uses the Amazon Corretto provider, or returns empty if its native library does not load. */
    public static Optional<Ed25519> ofCorretto() {
        return NativeCryptoProviderLoader.of("Signature", "Ed25519").map(Ed25519::new);
    }

    /** Uses the JDK's own provider. */
    public static Ed25519 ofJdk() {
        return new Ed25519(Security.getProvider("SunEC"));
    }

    /** Returns a description of the provider, to be reported at startup. */
    public String provider() {
        return provider.getInfo();
    }

    @Override
    public boolean verifies(PublicKey key, byte[] message, Signature signature) {
        byte[] bytes = signature.bytes();
        return SignatureEncodingCheck.isCanonical(bytes)
                && verifiers
                        .get(key, this::verifier)
                        .map(pool -> verifies(pool, message, bytes))
                        .orElse(false);
    }

    /** Derives the signing key from a 32-byte seed. */
    public SigningKey signingKey(byte[] seed) {
        if (seed.length != SEED_BYTES) {
            throw new IllegalArgumentException("an Ed25519 seed must be 32 bytes long");
        }
        byte[] publicKey = new byte[SEED_BYTES];
        org.bouncycastle.math.ec.rfc8032.Ed25519.generatePublicKey(seed, 0, publicKey, 0);
        PrivateKey key = privateKey(seed);
        return new LocalSigningKey(PublicKey.of(publicKey), new SignatureInstancePool(() -> {
            java.security.Signature signature = signature();
            signature.initSign(key);
            return signature;
        }));
    }

    /** Returns a new random seed. */
    public static byte[] newSeed() {
        return Bytes.random(SEED_BYTES).array();
    }

    private Optional<SignatureInstancePool> verifier(PublicKey key) {
        if (!PublicKeyValidator.isValid(key)) {
            return Optional.empty();
        }
        java.security.PublicKey decoded = publicKey(key);
        return Optional.of(new SignatureInstancePool(() -> {
            java.security.Signature signature = signature();
            signature.initVerify(decoded);
            return signature;
        }));
    }

    private static boolean verifies(SignatureInstancePool pool, byte[] message, byte[] bytes) {
        return pool.execute(signature -> {
            signature.update(message);
            try {
                return signature.verify(bytes);
            } catch (SignatureException notDecodable) {
                return false;
            }
        });
    }

    private java.security.Signature signature() throws GeneralSecurityException {
        return java.security.Signature.getInstance("Ed25519", provider);
    }

    private static java.security.PublicKey publicKey(PublicKey key) {
        try {
            return keyFactory().generatePublic(new X509EncodedKeySpec(concat(X509_PREFIX, key.bytes())));
        } catch (GeneralSecurityException impossible) {
            throw new IllegalStateException(
                    "the crypto provider cannot decode an Ed25519 public key, although the key passed validation",
                    impossible);
        }
    }

    private static PrivateKey privateKey(byte[] seed) {
        byte[] encoded = concat(PKCS8_PREFIX, seed);
        try {
            return keyFactory().generatePrivate(new PKCS8EncodedKeySpec(encoded));
        } catch (GeneralSecurityException impossible) {
            throw new IllegalStateException("cannot create an Ed25519 private key from the seed", impossible);
        } finally {
            Arrays.fill(encoded, (byte) 0);
        }
    }

    private static KeyFactory keyFactory() throws GeneralSecurityException {
        return KeyFactory.getInstance("Ed25519", Security.getProvider("SunEC"));
    }

    private static byte[] concat(byte[] prefix, byte[] bytes) {
        byte[] joined = Arrays.copyOf(prefix, prefix.length + bytes.length);
        System.arraycopy(bytes, 0, joined, prefix.length, bytes.length);
        return joined;
    }
}
