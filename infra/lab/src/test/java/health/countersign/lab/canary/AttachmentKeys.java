package health.countersign.lab.canary;

import health.countersign.domain.Bytes;
import health.countersign.domain.OrganizationId;
import health.countersign.lab.leak.SqliteFile;
import health.countersign.store.content.AttachmentReference;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/**
 * The keys of all attachment files that any organization has ever stored. An organization must not have the file of a
 * withheld or erased entry, even if it lacks the key, unless the marker allows an escrow copy. Thread-safe.
 */
final class AttachmentKeys {
    private static final int CHUNK_BYTES = 192 * 1024 + 16;

    private final Map<String, Bytes> keys = new ConcurrentHashMap<>();

    private final Set<Map.Entry<OrganizationId, String>> escrowed = ConcurrentHashMap.newKeySet();

    /** Remembers the files that an organization stores only as escrow copies. */
    void collectEscrowed(OrganizationId holder, SqliteFile view) {
        view.rows("SELECT file FROM escrow_files EXCEPT SELECT file FROM attachments")
                .forEach(row -> escrowed.add(Map.entry(holder, (String) row.get("file"))));
    }

    /** Returns how an organization that has an encrypted file is exposed to its content. */
    Exposure exposure(OrganizationId organization, String name, Exposure otherwise) {
        return escrowed.contains(Map.entry(organization, name)) ? Exposure.ESCROW : otherwise;
    }

    /** Remembers the keys in a stored resource. */
    void collect(byte[] resource) {
        AttachmentReference.findAll(resource)
                .forEach(field -> keys.put(
                        field.attachment().file().hex(), field.attachment().key()));
    }

    Set<String> files() {
        return Set.copyOf(keys.keySet());
    }

    /** Returns the plaintext of a file, or the unchanged bytes if the name is not that of an attachment file. */
    byte[] decrypt(String name, byte[] file) {
        if (!keys.containsKey(name)) {
            return file;
        }
        ByteArrayOutputStream plain = new ByteArrayOutputStream();
        try {
            for (int start = 0; start < file.length; start += CHUNK_BYTES) {
                byte[] iv =
                        ByteBuffer.allocate(12).putInt(8, start / CHUNK_BYTES).array();
                Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
                cipher.init(
                        Cipher.DECRYPT_MODE,
                        new SecretKeySpec(keys.get(name).array(), "AES"),
                        new GCMParameterSpec(128, iv));
                plain.writeBytes(cipher.doFinal(file, start, Math.min(CHUNK_BYTES, file.length - start)));
            }
        } catch (GeneralSecurityException e) {
            throw new AssertionError("cannot decrypt the attachment file " + name, e);
        }
        return plain.toByteArray();
    }
}
