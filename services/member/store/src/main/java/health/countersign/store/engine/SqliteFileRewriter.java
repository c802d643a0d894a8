package health.countersign.store.engine;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import javax.sql.DataSource;

/**
 * Rewrites a SQLite file, so that it no longer contains the bytes of deleted rows. SQLite builds a copy of the database
 * in an unnamed temporary file, and writes it back through the write-ahead log. The rewrite therefore needs free space
 * for two copies.
 */
record SqliteFileRewriter(DataSource database, Path file) {
    private static final int COPIES = 2;
    private static final long MEBIBYTE = 1 << 20;

    /** Serializes rewrites, because SQLite has only one temporary directory for the whole process. */
    private static final Object TEMPORARY_DIRECTORY = new Object();

    /**
     * Rewrites the file.
     *
     * @throws StoreUnavailableException if the volume has too little free space, or a reader blocks the rewrite
     */
    void rewrite() throws IOException, SQLException {
        rewrite(Files.getFileStore(file).getUsableSpace());
    }

    void rewrite(long freeBytes) throws SQLException {
        try (Connection connection = database.getConnection();
                Statement statement = connection.createStatement()) {
            requireSpace(statement, freeBytes);
            vacuum(statement);
            if (number(statement, "PRAGMA wal_checkpoint(TRUNCATE)") != 0) {
                throw new StoreUnavailableException(
                        "cannot truncate the write-ahead log: a reader is still using it", null);
            }
        }
    }

    /** Fails before the rewrite can fill the volume, which would make all other writes fail too. */
    private void requireSpace(Statement statement, long freeBytes) throws SQLException {
        long pages = number(statement, "PRAGMA page_count") - number(statement, "PRAGMA freelist_count");
        long needed = COPIES * pages * number(statement, "PRAGMA page_size");
        if (freeBytes < needed) {
            throw new StoreUnavailableException(
                    "cannot purge erased data from %s: the rewrite needs %d MiB of free space, but has only %d MiB"
                            .formatted(file, needed / MEBIBYTE + 1, freeBytes / MEBIBYTE),
                    null);
        }
    }

    /**
     * Runs {@code VACUUM} with its copy next to the database. The copy contains unencrypted patient data, and the
     * system's temporary directory may be on an unencrypted disk or in memory.
     */
    private void vacuum(Statement statement) throws SQLException {
        String directory = file.toAbsolutePath().getParent().toString().replace("'", "''");
        synchronized (TEMPORARY_DIRECTORY) {
            statement.execute("PRAGMA temp_store = FILE");
            statement.execute("PRAGMA temp_store_directory = '" + directory + "'");
            try {
                statement.execute("VACUUM");
            } finally {
                statement.execute("PRAGMA temp_store_directory = ''");
            }
        }
    }

    private static long number(Statement statement, String pragma) throws SQLException {
        try (ResultSet result = statement.executeQuery(pragma)) {
            result.next();
            return result.getLong(1);
        }
    }
}
