package health.countersign.member.attachment;

import health.countersign.domain.Backoff;
import health.countersign.domain.Digest;
import health.countersign.store.engine.AttachmentLocationSettings;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.apache.commons.io.function.IOConsumer;
import org.apache.commons.io.function.IOSupplier;

/** Copies encrypted attachment files between an organization's file store and a backup. The methods block. */
public final class AttachmentCopier implements AutoCloseable {

    private static final int MAX_RETRIES = 3;
    private static final Backoff RETRY_MILLIS = new Backoff(50, 800, 4);

    private final FileStore store;

    public AttachmentCopier(AttachmentLocationSettings settings) {
        this.store = FileStore.open(settings);
    }

    /**
     * Copies a stored file to a stream, which stays open. The encrypted bytes are first verified in a temporary file,
     * so that a failed read can be repeated.
     *
     * @param out supplies the stream; it is called only if the file is intact
     * @return false if the file is still missing or damaged at the last attempt
     * @throws IOException if the store still fails at the last attempt
     */
    public boolean copyTo(Digest name, IOSupplier<OutputStream> out) throws IOException {
        try (FileChannel scratch = FileChannel.open(
                Files.createTempFile("countersign-", ".part"),
                StandardOpenOption.READ,
                StandardOpenOption.WRITE,
                StandardOpenOption.DELETE_ON_CLOSE)) {
            boolean intact = downloadWithRetries(name, scratch);
            if (intact) {
                Channels.newInputStream(scratch.position(0)).transferTo(out.get());
            }
            return intact;
        }
    }

    private boolean downloadWithRetries(Digest name, FileChannel scratch) throws IOException {
        for (int retry = 0; retry < MAX_RETRIES; retry++) {
            try {
                if (download(name, scratch)) {
                    return true;
                }
                backOff(retry);
            } catch (NoSuchFileException missing) {
                // The retry is immediate, because a delay for each file of a lost bucket would add up to days.
            } catch (IOException failure) {
                backOff(retry);
            }
        }
        try {
            return download(name, scratch);
        } catch (NoSuchFileException missing) {
            return false;
        }
    }

    /** Returns whether the bytes are intact. A store can return a truncated or altered file without an error. */
    private boolean download(Digest name, FileChannel scratch) throws IOException {
        Sha256Accumulator hash = new Sha256Accumulator();
        try (InputStream in = hash.wrap(store.read(name))) {
            in.transferTo(Channels.newOutputStream(scratch.truncate(0)));
        }
        return hash.finish().equals(name);
    }

    private static void backOff(int retry) {
        LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(RETRY_MILLIS.delay(retry)));
    }

    /**
     * Stores the bytes of a stream, which stays open, unless the store already has the file. Returns false if the bytes
     * do not have the given digest; nothing is stored then.
     */
    public boolean copyFrom(Digest name, InputStream in) throws IOException {
        if (store.has(name)) {
            return true;
        }
        try (IncomingFile file = new IncomingFile(store)) {
            forEachChunk(in, file::add);
            file.commit(Optional.of(name));
            return true;
        } catch (DamagedFileException damaged) {
            return false;
        }
    }

    private static void forEachChunk(InputStream in, IOConsumer<byte[]> consumer) throws IOException {
        byte[] chunk = in.readNBytes(FileCipher.CHUNK_BYTES);
        while (chunk.length > 0) {
            consumer.accept(chunk);
            chunk = in.readNBytes(FileCipher.CHUNK_BYTES);
        }
    }

    @Override
    public void close() {
        store.close();
    }
}
