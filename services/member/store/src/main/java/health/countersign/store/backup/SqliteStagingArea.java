package health.countersign.store.backup;

import health.countersign.consortium.keys.OwnerOnlyFileWriter;
import health.countersign.store.engine.ReadModelDatabaseSettings;
import health.countersign.store.engine.StorePart;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.sqlite.SQLiteConfig;
import org.sqlite.SQLiteDataSource;

/** Builds each SQLite file under a temporary name, in the directory and with the permissions of the final file. */
final class SqliteStagingArea implements StagingArea {

    /** The suffixes of a database's files. SQLite or the service would apply leftover ones to the restored file. */
    private static final List<String> SUFFIXES = List.of("", "-wal", "-shm", "-latest");

    private final Map<StorePart, Path> files = new EnumMap<>(StorePart.class);
    private final Map<StorePart, Connection> connections = new EnumMap<>(StorePart.class);

    SqliteStagingArea(ReadModelDatabaseSettings.File settings) {
        Stream.of(StorePart.values())
                .forEach(part -> files.put(part, part.file(settings).toAbsolutePath()));
    }

    @Override
    public Optional<String> findExisting(StorePart part) {
        return SUFFIXES.stream()
                .map(suffix -> sibling(part, suffix))
                .filter(Files::exists)
                .findFirst()
                .map(file -> "the file " + file);
    }

    @Override
    public void create(StorePart part, int version) throws IOException, SQLException {
        Path file = staged(part);
        if (Files.notExists(file.getParent())) {
            OwnerOnlyFileWriter.createDirectory(file.getParent());
        }
        Files.deleteIfExists(file);
        OwnerOnlyFileWriter.createFile(file);
        SQLiteConfig config = new SQLiteConfig();
        // A failed restore deletes the file, so the file needs no journal on disk.
        config.setJournalMode(SQLiteConfig.JournalMode.MEMORY);
        config.setTempStore(SQLiteConfig.TempStore.MEMORY);
        config.setGetGeneratedKeys(false);
        SQLiteDataSource source = new SQLiteDataSource(config);
        source.setUrl("jdbc:sqlite:" + file);
        connections.put(part, source.getConnection());
        part.createInSqlite(source, version);
        connections.get(part).setAutoCommit(false);
    }

    @Override
    public Connection connection(StorePart part) {
        return connections.get(part);
    }

    @Override
    public void publish() throws IOException, SQLException {
        for (Connection connection : connections.values()) {
            connection.commit();
            connection.close();
        }
        // If the restore is killed between the two moves, it can be repeated, because it keeps a matching audit log.
        for (StorePart part : List.of(StorePart.AUDIT_LOG, StorePart.READ_MODEL)) {
            if (connections.containsKey(part)) {
                Files.move(staged(part), files.get(part));
            }
        }
    }

    @Override
    public void discard() throws IOException, SQLException {
        for (Map.Entry<StorePart, Connection> created : connections.entrySet()) {
            created.getValue().close();
            Files.deleteIfExists(staged(created.getKey()));
        }
    }

    private Path staged(StorePart part) {
        return sibling(part, ".restoring");
    }

    private Path sibling(StorePart part, String suffix) {
        Path file = files.get(part);
        return file.resolveSibling(file.getFileName() + suffix);
    }
}
