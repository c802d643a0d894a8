package health.countersign.gateway.journal;

import static java.nio.charset.StandardCharsets.UTF_8;

import health.countersign.platform.settings.Secret;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.HexFormat;
import javax.crypto.Cipher;
import javax.crypto.Mac;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/** Encrypts what the journal holds with AES-GCM, and hides the names under which it is found with HMAC-SHA256. */
final class JournalKey {
    private static final int NONCE_BYTES = 12;
    private static final int TAG_BITS = 128;
    private static final int NAME_BYTES = 16;

    private final SecureRandom random = new SecureRandom();
    private final SecretKeySpec encryption;
    private final byte[] naming;

    JournalKey(Secret secret) {
        byte[] root = secret.reveal().getBytes(UTF_8);
        this.encryption = new SecretKeySpec(mac(root, "encryption", new byte[0]), "AES");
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
        byte[] nonce = new byte[NONCE_BYTES];
        random.nextBytes(nonce);
        try {
            byte[] encrypted = cipher(Cipher.ENCRYPT_MODE, nonce, place).doFinal(plain);
            return ByteBuffer.allocate(NONCE_BYTES + encrypted.length)
                    .put(nonce)
                    .put(encrypted)
                    .array();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this JVM cannot encrypt with AES-GCM", e);
        }
    }

    byte[] decrypt(String place, byte[] stored) {
        try {
            return cipher(Cipher.DECRYPT_MODE, Arrays.copyOf(stored, NONCE_BYTES), place)
                    .doFinal(stored, NONCE_BYTES, Math.max(0, stored.length - NONCE_BYTES));
        } catch (GeneralSecurityException e) {
            throw new JournalException("the journal was written with another 'journal.key', or is damaged", e);
        }
    }

    private Cipher cipher(int mode, byte[] nonce, String place) throws GeneralSecurityException {
        Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
        cipher.init(mode, encryption, new GCMParameterSpec(TAG_BITS, nonce));
        cipher.updateAAD(place.getBytes(UTF_8));
        return cipher;
    }

    private static byte[] mac(byte[] key, String kind, byte[] bytes) {
        try {
            Mac mac = Mac.getInstance("HmacSHA256");
            mac.init(new SecretKeySpec(key, "HmacSHA256"));
            mac.update((kind + "\n").getBytes(UTF_8));
            return mac.doFinal(bytes);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this JVM has no HMAC-SHA256", e);
        }
    }
}
