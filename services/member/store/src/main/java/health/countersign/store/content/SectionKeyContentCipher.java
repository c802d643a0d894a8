package health.countersign.store.content;

import health.countersign.domain.Bytes;
import health.countersign.domain.CanonicalJson;
import health.countersign.domain.Header;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.Optional;
import javax.crypto.AEADBadTagException;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import org.bouncycastle.crypto.digests.SHA256Digest;
import org.bouncycastle.crypto.generators.HKDFBytesGenerator;
import org.bouncycastle.crypto.params.HKDFParameters;
import org.bouncycastle.util.Arrays;

/**
 * Encrypts a change's content with AES-256-GCM. The AES key and IV are derived with HKDF-SHA256 (RFC 5869) from the
 * section key and a fresh 32-byte salt. The associated data for GCM is the change's header without its {@code
 * commitment} and {@code content} fields. The output is the salt, followed by the ciphertext and tag.
 */
public final class SectionKeyContentCipher {
    /** The length of a section key in bytes. */
    public static final int KEY_BYTES = 32;

    private static final int SALT_BYTES = 32;
    private static final int IV_BYTES = 12;
    private static final int TAG_BYTES = 16;
    private static final byte[] INFO = "countersign/content/v1".getBytes(StandardCharsets.US_ASCII);

    private SectionKeyContentCipher() {}

    /** Encrypts a change's content. Each call uses a new random salt, so no salt is used twice with one section key. */
    public static Bytes encrypt(byte[] sectionKey, Header header, byte[] plain) {
        return encrypt(sectionKey, header, plain, Bytes.random(SALT_BYTES).array());
    }

    static Bytes encrypt(byte[] sectionKey, Header header, byte[] plain, byte[] salt) {
        try {
            byte[] sealed =
                    cipher(Cipher.ENCRYPT_MODE, sectionKey, salt, header).doFinal(plain);
            return Bytes.of(Arrays.concatenate(salt, sealed));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("AES-GCM encryption failed unexpectedly", e);
        }
    }

    /** Returns the plaintext, or empty if the key, header and ciphertext do not match. */
    public static Optional<byte[]> decrypt(byte[] sectionKey, Header header, Bytes ciphertext) {
        byte[] blob = ciphertext.array();
        if (blob.length < SALT_BYTES + TAG_BYTES) {
            return Optional.empty();
        }
        try {
            Cipher cipher = cipher(Cipher.DECRYPT_MODE, sectionKey, Arrays.copyOf(blob, SALT_BYTES), header);
            return Optional.of(cipher.doFinal(blob, SALT_BYTES, blob.length - SALT_BYTES));
        } catch (AEADBadTagException badTag) {
            return Optional.empty();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("AES-GCM decryption failed unexpectedly", e);
        }
    }

    private static Cipher cipher(int mode, byte[] sectionKey, byte[] salt, Header header)
            throws GeneralSecurityException {
        HKDFBytesGenerator hkdf = new HKDFBytesGenerator(new SHA256Digest());
        hkdf.init(new HKDFParameters(sectionKey, salt, INFO));
        byte[] okm = new byte[KEY_BYTES + IV_BYTES];
        hkdf.generateBytes(okm, 0, okm.length);
        Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
        cipher.init(
                mode,
                new SecretKeySpec(okm, 0, KEY_BYTES, "AES"),
                new GCMParameterSpec(TAG_BYTES * 8, okm, KEY_BYTES, IV_BYTES));
        cipher.updateAAD(CanonicalJson.bytes(header.boundTree()));
        return cipher;
    }
}
