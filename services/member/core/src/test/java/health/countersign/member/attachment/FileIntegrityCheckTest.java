package health.countersign.member.attachment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import health.countersign.domain.Bytes;
import health.countersign.domain.Digest;
import health.countersign.member.attachment.MockS3Server.Version;
import health.countersign.store.content.AttachmentReference;
import health.countersign.store.entry.AttachmentTable.State;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.junit5.VertxExtension;
import java.io.IOException;
import java.util.Arrays;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Tests the integrity check of attachment files. The check must report {@link State#UNREADABLE} only if the change's
 * author supplied a bad file, because that state makes the reviewer refuse the change.
 */
@ExtendWith(VertxExtension.class)
class FileIntegrityCheckTest {
    private static final Bytes KEY = Bytes.of(Digest.of(new byte[] {1}).bytes());

    private final byte[] plain = new byte[2 * FileCipher.CHUNK_BYTES + 100];
    private final Buffer encrypted = Buffer.buffer();
    private MockS3Server server;
    private FileStore store;
    private AttachmentReference attachment;

    @BeforeEach
    void storeAGoodFile(Vertx vertx) {
        new Random(45).nextBytes(plain);
        FileCipher cipher = new FileCipher(KEY);
        for (int start = 0; start < plain.length; start += FileCipher.CHUNK_BYTES) {
            int end = Math.min(plain.length, start + FileCipher.CHUNK_BYTES);
            encrypted.appendBytes(cipher.encrypt(Arrays.copyOfRange(plain, start, end)));
        }
        attachment = new AttachmentReference(plain.length, Digest.of(plain), Digest.of(encrypted.getBytes()), KEY);
        server = new MockS3Server(vertx);
        store = server.openStore();
        storeCopy(attachment.file(), encrypted);
    }

    @AfterEach
    void closeStore() {
        store.close();
    }

    @Test
    void goodFileIsVerifiedWithOneDownload() throws IOException {
        server.truncatedDownloads = download -> download > 1;

        assertThat(FileIntegrityCheck.check(store, attachment)).isEqualTo(State.HELD);
        assertThat(server.downloads).hasValue(1);
    }

    @Test
    void truncatedDownloadIsRetriedInsteadOfRefused() throws IOException {
        server.truncatedDownloads = download -> download == 1;

        assertThat(checkAsTheHandlerDoes()).isEqualTo(State.WANTED);
        assertThat(FileIntegrityCheck.check(store, attachment)).isEqualTo(State.HELD);
    }

    @Test
    void damagedOrMissingCopyIsFetchedAgain() throws IOException {
        Buffer flipped = encrypted.copy().setByte(9, (byte) ~encrypted.getByte(9));
        Buffer oneChunk = encrypted.getBuffer(0, (int) FileCipher.encryptedLength(FileCipher.CHUNK_BYTES));
        for (Buffer copy : new Buffer[] {flipped, oneChunk, encrypted.copy().appendString("x"), Buffer.buffer()}) {
            storeCopy(attachment.file(), copy);
            assertThat(FileIntegrityCheck.check(store, attachment))
                    .as("%d bytes", copy.length())
                    .isEqualTo(State.WANTED);
        }
        server.versions.clear();
        assertThat(FileIntegrityCheck.check(store, attachment)).isEqualTo(State.WANTED);
    }

    @Test
    void storeFailureGivesNoVerdict() {
        server.deniedActions.add("s3:GetObject");

        assertThatThrownBy(() -> FileIntegrityCheck.check(store, attachment)).isInstanceOf(IOException.class);
    }

    @Test
    void intactFileThatContradictsItsEntryIsUnreadable() throws IOException {
        Digest file = attachment.file();
        Digest content = attachment.plain();
        Buffer padded = encrypted.copy().appendString("x");
        storeCopy(Digest.of(padded.getBytes()), padded);

        for (AttachmentReference wrong : new AttachmentReference[] {
            new AttachmentReference(plain.length, content, file, Bytes.of(new byte[FileCipher.KEY_BYTES])),
            new AttachmentReference(plain.length, file, file, KEY),
            new AttachmentReference(plain.length + 1L, content, file, KEY),
            new AttachmentReference(FileCipher.CHUNK_BYTES, content, file, KEY),
            new AttachmentReference(plain.length, content, Digest.of(padded.getBytes()), KEY)
        }) {
            assertThat(FileIntegrityCheck.check(store, wrong)).as(wrong.text()).isEqualTo(State.UNREADABLE);
        }
    }

    /**
     * Runs the integrity check. Like the production code, it treats an I/O error as a reason to download the file
     * again. A truncated response causes such an error.
     */
    private State checkAsTheHandlerDoes() {
        try {
            return FileIntegrityCheck.check(store, attachment);
        } catch (IOException truncated) {
            return State.WANTED;
        }
    }

    private void storeCopy(Digest name, Buffer bytes) {
        server.versions.add(0, new Version(name.hex(), "null", Optional.of(bytes)));
    }
}
