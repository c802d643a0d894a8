package health.countersign.store.backup;

import static health.countersign.processes.Eventually.until;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.store.Database;
import health.countersign.store.TestStoreFactory;
import health.countersign.store.engine.KeyCipher;
import health.countersign.store.engine.ReadModelDatabaseSettings;
import health.countersign.store.engine.StoreMetadata;
import health.countersign.store.engine.StorePart;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StoreSnapshotTest {

    @TempDir
    private Path directory;

    @Test
    void snapshotIgnoresLaterWritesAndGivesWayToAnErasure() throws Exception {
        ReadModelDatabaseSettings settings = TestStoreFactory.in(directory);
        try (Database database = Database.open(settings)) {
            CompletableFuture<Void> scrub;
            try (StoreSnapshot snapshot = StoreSnapshot.open(settings)) {
                TestStoreFactory.run(database, session -> new StoreMetadata(session).put("later", "write"));
                assertThat(meta(snapshot))
                        .hasValueSatisfying(rows -> assertThat(rows)
                                .startsWith("[\"name\",\"value\"]\n[")
                                .doesNotContain("later"));

                scrub = database.scrub();
                until(() -> meta(snapshot).isEmpty());
            }
            scrub.join();
        }
    }

    /** Returns the rows of the table {@code meta}, or empty if the snapshot is obsolete. */
    private static Optional<String> meta(StoreSnapshot snapshot) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        try {
            snapshot.writeTable(StorePart.READ_MODEL, "meta", KeyCipher.NONE, out);
            return Optional.of(out.toString(UTF_8));
        } catch (SnapshotObsoleteException obsolete) {
            return Optional.empty();
        }
    }
}
