package health.countersign.consortium.keys;

import health.countersign.domain.PublicKey;
import java.util.Optional;
import org.bouncycastle.crypto.AsymmetricCipherKeyPair;
import org.bouncycastle.crypto.InvalidCipherTextException;
import org.bouncycastle.crypto.hpke.HPKE;
import org.bouncycastle.util.Arrays;

/** Hybrid public key encryption (RFC 9180), base mode, X25519, HKDF-SHA256, AES-256-GCM, single shot. */
final class Hpke {
    private static final int ENCAPSULATION_BYTES = 32;
    private static final byte[] NO_AAD = {};

    private Hpke() {}

    /** Encrypts to the holder of the given X25519 key. The result starts with the encapsulated key. */
    static byte[] seal(PublicKey reader, byte[] info, byte[] plain) {
        HPKE hpke = suite();
        try {
            byte[][] parts =
                    hpke.seal(hpke.deserializePublicKey(reader.bytes()), info, NO_AAD, plain, null, null, null);
            return Arrays.concatenate(parts[1], parts[0]);
        } catch (InvalidCipherTextException e) {
            throw new IllegalStateException("HPKE encryption failed unexpectedly", e);
        }
    }

    /**
     * Decrypts a message. Returns empty if it was encrypted to another key or with other {@code info}, or was altered.
     */
    static Optional<byte[]> open(AsymmetricCipherKeyPair reader, byte[] info, byte[] sealed) {
        if (sealed.length <= ENCAPSULATION_BYTES) {
            return Optional.empty();
        }
        byte[] encapsulation = Arrays.copyOf(sealed, ENCAPSULATION_BYTES);
        byte[] cipherText = Arrays.copyOfRange(sealed, ENCAPSULATION_BYTES, sealed.length);
        try {
            return Optional.of(suite().open(encapsulation, reader, info, NO_AAD, cipherText, null, null, null));
        } catch (InvalidCipherTextException | IllegalStateException | IllegalArgumentException undecryptable) {
            return Optional.empty();
        }
    }

    static AsymmetricCipherKeyPair pair(byte[] privateKey, PublicKey publicKey) {
        return suite().deserializePrivateKey(privateKey, publicKey.bytes());
    }

    static HPKE suite() {
        return new HPKE(HPKE.mode_base, HPKE.kem_X25519_SHA256, HPKE.kdf_HKDF_SHA256, HPKE.aead_AES_GCM256);
    }
}
