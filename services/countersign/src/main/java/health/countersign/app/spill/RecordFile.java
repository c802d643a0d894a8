package health.countersign.app.spill;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.EOFException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** An append-only list of records in a file. A record is a byte array or a list of strings. Numbers start at 1. */
public final class RecordFile {
    /** The JDK copies each transfer to a direct buffer, which it then retains for the thread. */
    private static final int MAX_TRANSFER_BYTES = 128 * 1024;

    private final FileChannel file;
    private final MappedLongArray ends;
    private long count;

    RecordFile(FileChannel file, MappedLongArray ends) {
        this.file = file;
        this.ends = ends;
    }

    public synchronized long count() {
        return count;
    }

    /** Returns the size of a record in bytes. */
    public int length(long number) {
        return (int) (ends.get(number) - ends.get(number - 1));
    }

    /** Appends a record and returns its number. */
    public synchronized long appendBytes(byte[] bytes) {
        long start = ends.get(count);
        try {
            int done = 0;
            while (done < bytes.length) {
                done += file.write(window(bytes, done), start + done);
            }
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
        count++;
        ends.set(count, start + bytes.length);
        return count;
    }

    public byte[] readBytes(long number) {
        byte[] bytes = new byte[length(number)];
        long start = ends.get(number - 1);
        try {
            int done = 0;
            while (done < bytes.length) {
                int read = file.read(window(bytes, done), start + done);
                if (read < 0) {
                    throw new EOFException("a temporary file was truncated");
                }
                done += read;
            }
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
        return bytes;
    }

    private static ByteBuffer window(byte[] bytes, int from) {
        return ByteBuffer.wrap(bytes, from, Math.min(MAX_TRANSFER_BYTES, bytes.length - from));
    }

    /** Appends a record of strings and returns its number. */
    public long append(List<String> fields) {
        List<byte[]> encoded = new ArrayList<>();
        int length = 0;
        for (String field : fields) {
            byte[] text = field.getBytes(UTF_8);
            encoded.add(text);
            length += Integer.BYTES + text.length;
        }
        byte[] bytes = new byte[length];
        ByteBuffer buffer = ByteBuffer.wrap(bytes);
        encoded.forEach(text -> buffer.putInt(text.length).put(text));
        return appendBytes(bytes);
    }

    public List<String> read(long number) {
        byte[] bytes = readBytes(number);
        ByteBuffer buffer = ByteBuffer.wrap(bytes);
        List<String> fields = new ArrayList<>();
        while (buffer.hasRemaining()) {
            int length = buffer.getInt();
            fields.add(new String(bytes, buffer.position(), length, UTF_8));
            buffer.position(buffer.position() + length);
        }
        return fields;
    }

    /** Reads all records of strings lazily, in order. */
    public Stream<List<String>> stream() {
        return LongStream.rangeClosed(1, count()).mapToObj(this::read);
    }
}
