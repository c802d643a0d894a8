package health.countersign.member.attachment;

import health.countersign.member.content.Attachment;
import health.countersign.member.store.entry.Attachments.State;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.NoSuchFileException;

/** Compares this organization's copy of a file with what an entry says of it. Blocks. */
final class FileCheck {
    private FileCheck() {}

    /** A copy with other bytes is as good as none; the right bytes that give something else are the author's fault. */
    static State of(FileStore store, Attachment attachment) throws IOException {
        try (InputStream file = store.read(attachment.file())) {
            if (!Hashing.of(file).equals(attachment.file())) {
                return State.WANTED;
            }
        } catch (NoSuchFileException none) {
            return State.WANTED;
        }
        try (InputStream file = store.read(attachment.file())) {
            FileCipher cipher = new FileCipher(attachment.key());
            Hashing plain = new Hashing();
            while (plain.bytes() < attachment.size()) {
                plain.add(cipher.decrypt(file, attachment.size() - plain.bytes()));
            }
            return file.read() < 0 && plain.end().equals(attachment.plain()) ? State.HELD : State.UNREADABLE;
        } catch (DamagedFileException underAnotherKey) {
            return State.UNREADABLE;
        }
    }
}
