package health.countersign.member.attachment;

import health.countersign.domain.Digest;
import java.io.IOException;
import java.nio.channels.ClosedChannelException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;

/**
 * A file that is being written to the store in chunks. The methods block. Call {@link #close} to abort the transfer;
 * this is safe even while another thread writes a chunk.
 */
final class IncomingFile implements AutoCloseable {
    private final FileStore store;
    private final Sha256Accumulator hashing = new Sha256Accumulator();
    private Path scratch;
    private boolean closed;

    IncomingFile(FileStore store) {
        this.store = store;
    }

    synchronized void add(byte[] chunk) throws IOException {
        if (closed) {
            throw new ClosedChannelException();
        }
        if (scratch == null) {
            scratch = store.createScratchFile();
        }
        Files.write(scratch, chunk, StandardOpenOption.APPEND);
        hashing.add(chunk);
    }

    /**
     * Moves the collected bytes into the store and returns their digest.
     *
     * @throws DamagedFileException if no bytes were added or the digest is not the expected one; nothing is stored then
     */
    synchronized Digest commit(Optional<Digest> expected) throws IOException {
        Digest name = hashing.finish();
        if (!expected.orElse(name).equals(name) || scratch == null) {
            throw new DamagedFileException();
        }
        store.put(name, scratch);
        return name;
    }

    @Override
    public synchronized void close() throws IOException {
        closed = true;
        if (scratch != null) {
            Files.deleteIfExists(scratch);
        }
    }
}
