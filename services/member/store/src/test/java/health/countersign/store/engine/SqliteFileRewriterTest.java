package health.countersign.store.engine;

import static health.countersign.processes.Eventually.until;
import static java.nio.file.StandardWatchEventKinds.ENTRY_CREATE;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.WatchKey;
import java.nio.file.WatchService;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.sqlite.SQLiteDataSource;

/** Tests where the rewrite of a SQLite file puts its copy, and how much space it asks for. */
class SqliteFileRewriterTest {
    private Path file;
    private SqliteFileRewriter rewriter;

    /** Creates a database that is larger than SQLite's cache, so that the copy must be written to a file. */
    @BeforeEach
    void createDatabase(@TempDir Path folder) throws IOException, SQLException {
        file = Files.createDirectory(folder.resolve("St. Mary's")).resolve("cards.db");
        SQLiteDataSource database = new SQLiteDataSource();
        database.setUrl("jdbc:sqlite:" + file);
        database.setJournalMode("WAL");
        try (Connection connection = database.getConnection();
                Statement statement = connection.createStatement()) {
            statement.execute("CREATE TABLE entries AS SELECT randomblob(5000000) AS body");
        }
        rewriter = new SqliteFileRewriter(database, file);
    }

    /** SQLite removes the copy's name at once. Only Linux reports such short-lived files. */
    @Test
    @EnabledOnOs(OS.LINUX)
    void buildsTheCopyNextToTheDatabase() throws Exception {
        try (WatchService watcher = file.getFileSystem().newWatchService()) {
            WatchKey created = file.getParent().register(watcher, ENTRY_CREATE);

            rewriter.rewrite();

            until(() -> created.pollEvents().stream()
                    .anyMatch(event -> !event.context().toString().startsWith("cards.db")));
        }
    }

    @Test
    void needsFreeSpaceOfTwiceTheFileSize() throws Exception {
        long needed = 2 * Files.size(file);

        assertThatThrownBy(() -> rewriter.rewrite(needed - 1))
                .isInstanceOf(StoreUnavailableException.class)
                .hasMessageContaining("cards.db: the rewrite needs 10 MiB of free space, but has only 9 MiB");
        rewriter.rewrite(needed);
    }
}
