package health.countersign.member.attachment;

import health.countersign.domain.Bytes;
import health.countersign.ledger.NativeCryptoProviderLoader;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.Provider;
import java.util.Optional;
import javax.crypto.AEADBadTagException;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/**
 * Encrypts or decrypts one file chunk by chunk with AES-256-GCM, using the chunk number as the IV. No byte is passed on
 * before it is authenticated, and the file is never held in memory as a whole.
 */
final class FileCipher {
    /**
     * The plaintext size of every chunk but the last. It is a multiple of 3 because base64 encodes 3 bytes at a time.
     * Chunks can therefore be base64-encoded separately and then concatenated.
     */
    static final int CHUNK_BYTES = 192 * 1024;

    static final int KEY_BYTES = 32;

    private static final String ALGORITHM = "AES/GCM/NoPadding";
    private static final Optional<Provider> NATIVE_PROVIDER = NativeCryptoProviderLoader.of("Cipher", ALGORITHM);
    private static final int TAG_BYTES = 16;
    private static final int IV_BYTES = 12;

    private final SecretKeySpec key;
    private long chunkNumber;

    FileCipher(Bytes key) {
        this.key = new SecretKeySpec(key.array(), "AES");
    }

    /** Returns the ciphertext length for a plaintext of the given length. */
    static long encryptedLength(long plain) {
        return plain + (plain + CHUNK_BYTES - 1) / CHUNK_BYTES * TAG_BYTES;
    }

    byte[] encrypt(byte[] plain) {
        try {
            return nextCipher(Cipher.ENCRYPT_MODE).doFinal(plain);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("AES-GCM encryption failed unexpectedly", e);
        }
    }

    /**
     * Reads and decrypts the next chunk of a file.
     *
     * @param remaining the number of plaintext bytes that remain
     * @throws DamagedFileException if the chunk is truncated or was not encrypted at this position with this key
     */
    byte[] decrypt(InputStream file, long remaining) throws IOException {
        int length = (int) Math.min(remaining, CHUNK_BYTES) + TAG_BYTES;
        byte[] encrypted = file.readNBytes(length);
        if (encrypted.length < length) {
            throw new DamagedFileException();
        }
        try {
            return nextCipher(Cipher.DECRYPT_MODE).doFinal(encrypted);
        } catch (AEADBadTagException changed) {
            throw new DamagedFileException();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("AES-GCM decryption failed unexpectedly", e);
        }
    }

    private Cipher nextCipher(int mode) throws GeneralSecurityException {
        Cipher cipher = NATIVE_PROVIDER.isPresent()
                ? Cipher.getInstance(ALGORITHM, NATIVE_PROVIDER.get())
                : Cipher.getInstance(ALGORITHM);
        byte[] iv = ByteBuffer.allocate(IV_BYTES)
                .putLong(IV_BYTES - Long.BYTES, chunkNumber++)
                .array();
        cipher.init(mode, key, new GCMParameterSpec(TAG_BYTES * Byte.SIZE, iv));
        return cipher;
    }
}
