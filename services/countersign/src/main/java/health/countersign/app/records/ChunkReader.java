package health.countersign.app.records;

import health.countersign.app.records.FileDecoder.UndecodableFileException;
import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.PushbackInputStream;
import java.util.zip.GZIPInputStream;
import java.util.zip.ZipException;
import org.apache.commons.io.input.ProxyInputStream;

/** Reads the uncompressed bytes of a plain or gzipped file, in chunks that end at a line break. */
final class ChunkReader implements Closeable {
    /** The size from which a chunk ends at the next line break. */
    static final int CHUNK_BYTES = 1024 * 1024;

    /** The maximum size of text that must be parsed in one piece. */
    private static final int MAX_BYTES = 256 * 1024 * 1024;

    private static final int BLOCK_BYTES = 8 * 1024;

    private final PushbackInputStream input;

    private ChunkReader(InputStream input) {
        this.input = new PushbackInputStream(input, BLOCK_BYTES);
    }

    static ChunkReader of(InputStream file) throws IOException {
        InputStream buffered = new BufferedInputStream(new NeverEmptyStream(file));
        buffered.mark(2);
        boolean gzip = FileDecoder.isGzip(buffered.readNBytes(2));
        buffered.reset();
        try {
            return new ChunkReader(gzip ? new GZIPInputStream(buffered, BLOCK_BYTES) : buffered);
        } catch (ZipException | EOFException damaged) {
            throw damagedGzip();
        }
    }

    boolean hasMore() throws IOException {
        byte[] next = read(1);
        input.unread(next);
        return next.length > 0;
    }

    /** Returns the next lines, including all line breaks that follow the last of them. */
    byte[] next() throws IOException {
        ByteArrayOutputStream chunk = new ByteArrayOutputStream();
        chunk.writeBytes(read(CHUNK_BYTES));
        boolean lineEnded = false;
        for (byte[] block = read(BLOCK_BYTES); block.length > 0; block = read(BLOCK_BYTES)) {
            int end = 0;
            while (end < block.length && (!lineEnded || FhirJsonFileParser.isLineEnd(block[end]))) {
                lineEnded = FhirJsonFileParser.isLineEnd(block[end]);
                end++;
            }
            append(chunk, block, end);
            if (end < block.length) {
                input.unread(block, end, block.length - end);
                break;
            }
        }
        return chunk.toByteArray();
    }

    /** Returns the given chunk followed by the rest of the file. */
    byte[] withRest(byte[] chunk) throws IOException {
        ByteArrayOutputStream text = new ByteArrayOutputStream();
        for (byte[] block = chunk; block.length > 0; block = read(CHUNK_BYTES)) {
            append(text, block, block.length);
        }
        return text.toByteArray();
    }

    private static void append(ByteArrayOutputStream text, byte[] block, int length) throws UndecodableFileException {
        if (text.size() + length > MAX_BYTES) {
            throw new UndecodableFileException("the file exceeds the limit of 256 MB of uncompressed text; split it"
                    + " into smaller files, or convert it to NDJSON in UTF-8, where the limit applies to each line");
        }
        text.write(block, 0, length);
    }

    private byte[] read(int length) throws IOException {
        try {
            return input.readNBytes(length);
        } catch (ZipException | EOFException damaged) {
            throw damagedGzip();
        }
    }

    private static UndecodableFileException damagedGzip() {
        return new UndecodableFileException("the gzip file is damaged or incomplete");
    }

    @Override
    public void close() throws IOException {
        input.close();
    }

    /**
     * A stream that always reports available bytes. Without it, {@link GZIPInputStream} silently ignores the remaining
     * members of a concatenated gzip file if a pipe is empty for a moment (JDK-7036144).
     */
    private static final class NeverEmptyStream extends ProxyInputStream {
        NeverEmptyStream(InputStream input) {
            super(input);
        }

        @Override
        public int available() {
            return 1;
        }
    }
}
