package health.countersign.gateway.journal;

import static java.nio.charset.StandardCharsets.UTF_8;

import health.countersign.domain.Sha256;
import health.countersign.platform.AesGcm;
import health.countersign.platform.settings.Secret;
import java.util.HexFormat;

/** Encrypts what the journal holds with AES-GCM, and hides the names under which it is found with HMAC-SHA256. */
final class JournalKey {
    private static final int NAME_BYTES = 16;

    private final AesGcm encryption;
    private final byte[] naming;

    JournalKey(Secret secret) {
        byte[] root = secret.reveal().getBytes(UTF_8);
        this.encryption = new AesGcm(mac(root, "encryption", new byte[0]));
        this.naming = mac(root, "names", new byte[0]);
    }

    /** A name that only whoever has the key can work out. */
    String name(String kind, byte[] bytes) {
        return HexFormat.of().formatHex(mac(naming, kind, bytes), 0, NAME_BYTES);
    }

    String name(String text) {
        return name("name", text.getBytes(UTF_8));
    }

    /** @param place where it is stored: it cannot be decrypted as anything else */
    byte[] encrypt(String place, byte[] plain) {
        return encryption.encrypt(plain, place);
    }

    byte[] decrypt(String place, byte[] stored) {
        return encryption
                .decrypt(stored, place)
                .orElseThrow(() -> new JournalException(
                        "the journal was written with another 'journal.key', or is damaged", null));
    }

    private static byte[] mac(byte[] key, String kind, byte[] bytes) {
        return Sha256.hmac(key, (kind + "\n").getBytes(UTF_8), bytes);
    }
}
