package health.countersign.gateway.journal;

import static java.nio.charset.StandardCharsets.UTF_8;

import health.countersign.domain.Sha256;
import health.countersign.platform.AesGcm;
import health.countersign.platform.settings.Secret;
import java.util.HexFormat;

/**
 * Encrypts the gateway's stored messages with AES-GCM. It also hashes their search keys, such as patient identifiers,
 * with HMAC-SHA256.
 */
final class JournalCipher {
    private static final int NAME_BYTES = 16;

    private final AesGcm encryption;
    private final byte[] hashKey;

    JournalCipher(Secret secret) {
        byte[] root = secret.reveal().getBytes(UTF_8);
        this.encryption = new AesGcm(mac(root, "encryption", new byte[0]));
        this.hashKey = mac(root, "names", new byte[0]);
    }

    /** Returns a keyed hash (HMAC) of the bytes, which cannot be computed without the journal's secret key. */
    String hash(String kind, byte[] bytes) {
        return HexFormat.of().formatHex(mac(hashKey, kind, bytes), 0, NAME_BYTES);
    }

    String hash(String text) {
        return hash("name", text.getBytes(UTF_8));
    }

    /**
     * Encrypts a value.
     *
     * @param location where the value is stored. It is used as associated data, so a value that is copied to another
     *     location cannot be decrypted.
     */
    byte[] encrypt(String location, byte[] plain) {
        return encryption.encrypt(plain, location);
    }

    byte[] decrypt(String location, byte[] stored) {
        return encryption
                .decrypt(stored, location)
                .orElseThrow(() -> new JournalException(
                        "cannot decrypt the journal: it was written with a different 'journal.key' or is corrupt",
                        null));
    }

    private static byte[] mac(byte[] key, String kind, byte[] bytes) {
        return Sha256.hmac(key, (kind + "\n").getBytes(UTF_8), bytes);
    }
}
