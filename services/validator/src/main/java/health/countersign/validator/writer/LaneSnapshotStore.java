package health.countersign.validator.writer;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import org.rocksdb.BlockBasedTableConfig;
import org.rocksdb.BloomFilter;
import org.rocksdb.InfoLogLevel;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.Status;
import org.rocksdb.WriteBatch;
import org.rocksdb.WriteOptions;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores the verified state of each lane in a local RocksDB database, so that the validator can resume after a restart.
 * The state covers only commits that were already reported to Kafka. If the database is lost, the validator rereads
 * each lane from the start. All methods block.
 */
final class LaneSnapshotStore implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(LaneSnapshotStore.class);
    private static final long WRITE_BUFFER = 8L * 1024 * 1024;
    private static final double BLOOM_FILTER_SHARE = 0.02;

    private final Path directory;

    /** Most lookups are for new entries. Without a filter, each of them would search every level on disk. */
    private final BloomFilter filter = new BloomFilter();

    private final Options options = new Options()
            .setTableFormatConfig(new BlockBasedTableConfig().setFilterPolicy(filter))
            .setMemtablePrefixBloomSizeRatio(BLOOM_FILTER_SHARE)
            .setMemtableWholeKeyFiltering(true)
            .setCreateIfMissing(true)
            .setWriteBufferSize(WRITE_BUFFER)
            .setInfoLogLevel(InfoLogLevel.WARN_LEVEL)
            .setKeepLogFileNum(2);
    private final WriteOptions writeOptions = new WriteOptions();
    /**
     * The lock that keeps threads from using the database after it is closed. Using a closed RocksDB database crashes
     * the whole process.
     */
    private final ReadWriteLock lock = new ReentrantReadWriteLock();

    private RocksDB db;
    private boolean closed;

    private LaneSnapshotStore(Path directory) {
        this.directory = directory;
    }

    /**
     * Opens the database, or creates an empty one if it is missing or corrupt.
     *
     * @throws UncheckedIOException if the directory is not writable or another process holds it
     */
    static LaneSnapshotStore open(Path directory) {
        RocksDB.loadLibrary();
        LaneSnapshotStore lanes = new LaneSnapshotStore(directory);
        try {
            Files.createDirectories(directory);
            lanes.db = lanes.open();
            return lanes;
        } catch (IOException | RocksDBException e) {
            throw failure(directory, e);
        }
    }

    private RocksDB open() throws RocksDBException {
        try {
            return RocksDB.open(options, directory.toString());
        } catch (RocksDBException e) {
            if (e.getStatus() == null || e.getStatus().getCode() != Status.Code.Corruption) {
                throw e;
            }
            LOG.atWarn()
                    .setCause(e)
                    .log("the local lane snapshots are corrupt; rereading all lanes from the start of the ledger");
            RocksDB.destroyDB(directory.toString(), options);
            return RocksDB.open(options, directory.toString());
        }
    }

    /** Deletes all data. */
    void clear() {
        lock.writeLock().lock();
        try {
            closed = true; // Mark the store as closed first, so that it stays closed if recreating the database fails.
            db.close();
            RocksDB.destroyDB(directory.toString(), options);
            db = RocksDB.open(options, directory.toString());
            closed = false;
        } catch (RocksDBException e) {
            throw failure(directory, e);
        } finally {
            lock.writeLock().unlock();
        }
    }

    Optional<String> get(String key) {
        return withReadLock(
                () -> Optional.ofNullable(db.get(utf8(key))).map(value -> new String(value, StandardCharsets.UTF_8)));
    }

    /**
     * Writes the entries atomically. They survive a process crash, but a machine crash may lose the most recent writes.
     *
     * @throws UncheckedIOException if they cannot be written, for example because the disk is full
     */
    void put(Map<String, String> entries) {
        withReadLock(() -> {
            try (WriteBatch batch = new WriteBatch()) {
                for (Map.Entry<String, String> entry : entries.entrySet()) {
                    batch.put(utf8(entry.getKey()), utf8(entry.getValue()));
                }
                db.write(writeOptions, batch);
            }
            return null;
        });
    }

    private <T> T withReadLock(Work<T> work) {
        lock.readLock().lock();
        try {
            if (closed) {
                throw new IllegalStateException("the lane snapshot store is closed");
            }
            return work.run();
        } catch (RocksDBException e) {
            throw failure(directory, e);
        } finally {
            lock.readLock().unlock();
        }
    }

    private static UncheckedIOException failure(Path directory, Exception cause) {
        return new UncheckedIOException(new IOException(
                "failed to access the lane snapshots in %s: %s".formatted(directory, cause.getMessage()), cause));
    }

    private static byte[] utf8(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    /** Waits for running operations and closes the database. Later operations fail. */
    @Override
    public void close() {
        lock.writeLock().lock();
        try {
            if (!closed) {
                closed = true;
                db.close();
                writeOptions.close();
                options.close();
                filter.close();
            }
        } finally {
            lock.writeLock().unlock();
        }
    }

    private interface Work<T> {
        T run() throws RocksDBException;
    }
}
