package health.countersign.store.engine;

import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.zip.CRC32C;
import org.apache.commons.io.function.Uncheck;

/**
 * A file that makes SQL statements durable between database commits. Appending to the file is cheaper than a commit,
 * which writes every modified page. Only the owner of the store's single write transaction may use the file.
 *
 * <p>Statements are appended in groups, and each group is tagged with the number of the latest commit. After a commit,
 * writing restarts at the beginning of the file. The rest of the file can still hold groups from before that commit.
 * They are recognized by their older commit number and ignored.
 */
final class WriteJournal implements AutoCloseable {
    /** One statement that modified data. */
    record Write(String sql, List<Object> arguments) {}

    /** The size of the header that precedes each group of statements: length, checksum and commit sequence number. */
    private static final int HEADER_BYTES = Integer.BYTES + Integer.BYTES + Long.BYTES;

    private static final int INITIAL_BUFFER_BYTES = 8 * 1024;
    private static final int NULL = 0;
    private static final int NUMBER = 1;
    private static final int TEXT = 2;
    private static final int BYTES = 3;

    private final FileChannel file;
    private final Durability durability;
    private long end;

    private WriteJournal(FileChannel file, Durability durability) {
        this.file = file;
        this.durability = durability;
    }

    static WriteJournal open(Path path, Durability durability) throws IOException {
        return new WriteJournal(FileChannel.open(path, StandardOpenOption.READ, StandardOpenOption.WRITE), durability);
    }

    /** Returns the size in bytes of the statements that were journaled since the last commit. */
    long size() {
        return end;
    }

    /**
     * Reads the groups of SQL statements that were journaled after the given commit, in order. Also moves the write
     * position to the end of the last group read.
     */
    List<List<Write>> readAfter(long commit) throws IOException {
        List<List<Write>> groups = new ArrayList<>();
        end = 0;
        byte[] group = read(commit);
        while (group != null) {
            groups.add(decode(group));
            end += HEADER_BYTES + group.length;
            group = read(commit);
        }
        return groups;
    }

    /** Appends a group of statements and returns once it is durable. After a failure, no part of the group remains. */
    void append(long commit, List<Write> writes) throws IOException {
        byte[] group = encode(writes);
        ByteBuffer buffer = ByteBuffer.allocate(HEADER_BYTES + group.length)
                .putInt(group.length)
                .putInt(checksum(group))
                .putLong(commit)
                .put(group)
                .flip();
        try {
            write(buffer);
        } catch (IOException e) {
            file.truncate(end);
            throw e;
        }
        end += buffer.capacity();
    }

    /**
     * Truncates the journal file so that it holds only the current transaction's statements. This removes leftover data
     * from earlier transactions.
     */
    void truncateStale() throws IOException {
        file.truncate(end);
        file.force(true);
    }

    private void write(ByteBuffer buffer) throws IOException {
        while (buffer.hasRemaining()) {
            file.write(buffer, end + buffer.position());
        }
        if (durability == Durability.FULL) {
            file.force(false);
        }
    }

    @Override
    public void close() {
        Uncheck.run(file::close);
    }

    /**
     * Reads the next group of SQL statements from the journal file. Returns null if the group is incomplete or its
     * stored commit number differs from {@code commit}.
     */
    private byte[] read(long commit) throws IOException {
        ByteBuffer header = ByteBuffer.allocate(HEADER_BYTES);
        if (!readFully(header, end) || !follows(header, commit)) {
            return null;
        }
        int length = header.getInt(0);
        if (length < 0 || length > file.size() - end - HEADER_BYTES) {
            return null;
        }
        ByteBuffer group = ByteBuffer.allocate(length);
        return readFully(group, end + HEADER_BYTES) && checksum(group.array()) == header.getInt(Integer.BYTES)
                ? group.array()
                : null;
    }

    private static boolean follows(ByteBuffer header, long commit) {
        return header.getLong(2 * Integer.BYTES) == commit;
    }

    private boolean readFully(ByteBuffer buffer, long from) throws IOException {
        int read = 0;
        while (buffer.hasRemaining() && read >= 0) {
            read = file.read(buffer, from + buffer.position());
        }
        return !buffer.hasRemaining();
    }

    private static int checksum(byte[] group) {
        CRC32C checksum = new CRC32C();
        checksum.update(group);
        return (int) checksum.getValue();
    }

    private static byte[] encode(List<Write> writes) {
        Encoder out = new Encoder();
        out.reserve(Integer.BYTES).putInt(writes.size());
        writes.forEach(out::add);
        return Arrays.copyOf(out.buffer.array(), out.buffer.position());
    }

    /** A growing buffer. A {@code DataOutputStream} would be slower, because it takes a lock for each write. */
    private static final class Encoder {

        private ByteBuffer buffer = ByteBuffer.allocate(INITIAL_BUFFER_BYTES);

        void add(Write write) {
            putBytes(write.sql().getBytes(StandardCharsets.UTF_8));
            putByte(write.arguments().size());
            write.arguments().forEach(this::put);
        }

        private void put(Object argument) {
            if (argument == null) {
                putByte(NULL);
            } else if (argument instanceof Integer || argument instanceof Long) {
                putByte(NUMBER);
                reserve(Long.BYTES).putLong(((Number) argument).longValue());
            } else if (argument instanceof String text) {
                putByte(TEXT);
                putBytes(text.getBytes(StandardCharsets.UTF_8));
            } else if (argument instanceof byte[] array) {
                putByte(BYTES);
                putBytes(array);
            } else {
                throw new IllegalArgumentException(
                        "unsupported argument type for the write journal: " + argument.getClass());
            }
        }

        private void putByte(int value) {
            reserve(1).put((byte) value);
        }

        private void putBytes(byte[] array) {
            reserve(Integer.BYTES + array.length).putInt(array.length).put(array);
        }

        ByteBuffer reserve(int bytes) {
            if (buffer.remaining() < bytes) {
                buffer = ByteBuffer.allocate(2 * buffer.capacity() + bytes).put(buffer.flip());
            }
            return buffer;
        }
    }

    private static List<Write> decode(byte[] group) throws IOException {
        DataInputStream in = new DataInputStream(new ByteArrayInputStream(group));
        List<Write> writes = new ArrayList<>();
        for (int left = in.readInt(); left > 0; left--) {
            String sql = text(in);
            List<Object> arguments = new ArrayList<>();
            for (int more = in.readUnsignedByte(); more > 0; more--) {
                arguments.add(argument(in));
            }
            writes.add(new Write(sql, arguments));
        }
        return writes;
    }

    private static Object argument(DataInputStream in) throws IOException {
        int kind = in.readUnsignedByte();
        return switch (kind) {
            case NULL -> null;
            case NUMBER -> in.readLong();
            case TEXT -> text(in);
            case BYTES -> in.readNBytes(in.readInt());
            default -> throw new IOException("the write journal contains an unknown value type: " + kind);
        };
    }

    private static String text(DataInputStream in) throws IOException {
        return new String(in.readNBytes(in.readInt()), StandardCharsets.UTF_8);
    }
}
