package health.countersign.store;

import health.countersign.consortium.keys.OwnerOnlyFileWriter;
import health.countersign.store.engine.Durability;
import health.countersign.store.engine.ReadModelDatabaseSettings;
import health.countersign.store.engine.SqlSession;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** Creates read models for tests. */
public final class TestStoreFactory {
    private static final Map<String, byte[]> EMPTY = new HashMap<>();

    private TestStoreFactory() {}

    /** Returns the settings for the file {@code view.db} in a directory. */
    public static ReadModelDatabaseSettings in(Path directory) {
        return ReadModelDatabaseSettings.sqlite(directory.resolve("view.db"), Durability.PROCESS);
    }

    /** Runs a write that returns no result, and waits for it. */
    public static void run(Database database, Consumer<SqlSession> work) {
        database.write(session -> {
                    work.accept(session);
                    return null;
                })
                .join();
    }

    /**
     * Creates an empty store in a new directory. The first call creates the database files and caches them. Later calls
     * copy those files, because creating the tables takes longer than running most tests.
     */
    public static synchronized ReadModelDatabaseSettings empty(Path directory) throws IOException, SQLException {
        if (EMPTY.isEmpty()) {
            Database.open(in(directory)).close();
            for (String name : List.of("view.db", "reads-of-view.db")) {
                EMPTY.put(name, Files.readAllBytes(directory.resolve(name)));
            }
        } else if (Files.notExists(directory)) {
            OwnerOnlyFileWriter.createDirectory(directory);
            for (Map.Entry<String, byte[]> file : EMPTY.entrySet()) {
                OwnerOnlyFileWriter.write(directory.resolve(file.getKey()), file.getValue());
            }
        }
        return in(directory);
    }
}
