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
import java.util.List;
import java.util.zip.CRC32C;

/**
 * Recovers the writes that releases 0.2.0 to 0.4.0 acknowledged from a journal file, before they committed them to
 * SQLite. The file has such writes if the service was killed before its upgrade.
 *
 * <p>The file holds groups of statements, each tagged with the number of the latest commit. Groups with another number
 * are left over from earlier transactions.
 */
record LegacyWriteJournal(Path path) {
    /** One statement that modified data. */
    private record Write(String sql, List<Object> arguments) {}

    private static final String COMMITS = "commits";

    /** The size of the header that precedes each group of statements: length, checksum and commit sequence number. */
    private static final int HEADER_BYTES = Integer.BYTES + Integer.BYTES + Long.BYTES;

    private static final int NULL = 0;
    private static final int NUMBER = 1;
    private static final int TEXT = 2;
    private static final int BYTES = 3;

    /** Commits the writes that the database lacks, and then empties the file, which holds patient data. */
    void recover(DatabaseDialect engine) throws IOException {
        if (path.toFile().length() == 0) {
            return;
        }
        SqlSession session = engine.writer();
        try (FileChannel file = FileChannel.open(path, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
            engine.begin(session);
            StoreMetadata metadata = new StoreMetadata(session);
            long commit = metadata.number(COMMITS);
            long end = 0;
            for (byte[] group = read(file, end, commit); group != null; group = read(file, end, commit)) {
                decode(group).forEach(write -> repeat(session, write));
                end += HEADER_BYTES + group.length;
            }
            metadata.put(COMMITS, commit + 1);
            engine.commit(session, () -> {});
            file.truncate(0).force(true);
        }
    }

    private static void repeat(SqlSession session, Write write) {
        try {
            session.update(write.sql(), write.arguments().toArray());
        } catch (StoreUnavailableException unavailable) {
            throw unavailable;
        } catch (StoreException e) {
            throw new StoreException(
                    "cannot recover the local database (read model) from the last crash, because it no longer matches"
                            + " its journal file. Delete the database; it will be rebuilt from Kafka and the ledger",
                    e);
        }
    }

    /** Reads the group at a position. Returns null if it is incomplete, or has another commit number. */
    private static byte[] read(FileChannel file, long start, long commit) throws IOException {
        ByteBuffer header = ByteBuffer.allocate(HEADER_BYTES);
        if (!readFully(file, header, start) || !follows(header, commit)) {
            return null;
        }
        int length = header.getInt(0);
        if (length < 0 || length > file.size() - start - HEADER_BYTES) {
            return null;
        }
        ByteBuffer group = ByteBuffer.allocate(length);
        return readFully(file, group, start + HEADER_BYTES) && checksum(group.array()) == header.getInt(Integer.BYTES)
                ? group.array()
                : null;
    }

    private static boolean follows(ByteBuffer header, long commit) {
        return header.getLong(2 * Integer.BYTES) == commit;
    }

    private static boolean readFully(FileChannel file, ByteBuffer buffer, long from) throws IOException {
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
