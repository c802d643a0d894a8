package health.countersign.member.attachment;

import health.countersign.domain.Digest;
import health.countersign.store.content.AttachmentReference;
import health.countersign.store.entry.AttachmentTable.State;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.NoSuchFileException;

/**
 * Checks this organization's copy of an attachment file against the size and hashes that are recorded on the card. The
 * check blocks the calling thread.
 */
final class FileIntegrityCheck {
    private FileIntegrityCheck() {}

    /**
     * Verifies a stored attachment file by hashing and decrypting it. The file is read only once, so that both checks
     * see the same bytes. A second read could return different bytes, because a store can truncate or alter a file
     * without reporting an error.
     *
     * <p>If verification fails, the result is one of these:
     *
     * <ul>
     *   <li>{@link State#WANTED}: our copy is missing, truncated or altered, and must be fetched again.
     *   <li>{@link State#UNREADABLE}: our copy is exactly the file that the author signed, but it does not decrypt
     *       correctly. This organization then refuses the change that attached the file.
     * </ul>
     *
     * @throws IOException if the store fails; the check must be retried
     */
    static State check(FileStore store, AttachmentReference attachment) throws IOException {
        Sha256Accumulator encrypted = new Sha256Accumulator();
        try (InputStream file = encrypted.wrap(store.read(attachment.file()))) {
            boolean matchesEntry = decryptsToSignedContent(file, attachment);
            long surplusBytes = file.transferTo(OutputStream.nullOutputStream());
            if (!encrypted.finish().equals(attachment.file())) {
                return State.WANTED;
            }
            return matchesEntry && surplusBytes == 0 ? State.HELD : State.UNREADABLE;
        } catch (NoSuchFileException missing) {
            return State.WANTED;
        }
    }

    /**
     * Verifies a file without its key.
     *
     * @throws DamagedFileException if the file's name is not the digest of its bytes
     */
    static void requireDigest(FileStore store, Digest name) throws IOException {
        try (InputStream file = store.read(name)) {
            if (!Sha256Accumulator.of(file).equals(name)) {
                throw new DamagedFileException();
            }
        }
    }

    private static boolean decryptsToSignedContent(InputStream file, AttachmentReference attachment)
            throws IOException {
        FileCipher cipher = new FileCipher(attachment.key());
        Sha256Accumulator plain = new Sha256Accumulator();
        try {
            while (plain.bytes() < attachment.size()) {
                plain.add(cipher.decrypt(file, attachment.size() - plain.bytes()));
            }
        } catch (DamagedFileException undecryptable) {
            return false;
        }
        return plain.finish().equals(attachment.plain());
    }
}
