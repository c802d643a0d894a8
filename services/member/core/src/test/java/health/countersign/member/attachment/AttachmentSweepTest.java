package health.countersign.member.attachment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import health.countersign.domain.Digest;
import health.countersign.member.InMemoryConsortium;
import health.countersign.member.runtime.StoreExecutor;
import health.countersign.store.entry.FileDeletionCandidateTable;
import io.vertx.core.Vertx;
import io.vertx.junit5.VertxExtension;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the deletion of erased attachment files. An organization may sign its confirmation of an erasure only after
 * that deletion has succeeded.
 */
@ExtendWith(VertxExtension.class)
@Tag("campaign")
class AttachmentSweepTest {
    private static final Instant NOW = Instant.parse("2026-03-01T12:00:00Z");

    @Test
    void sweepFailsUntilEveryVersionOfEveryDueFileIsDeleted(Vertx vertx, @TempDir Path directory) throws Exception {
        MockS3Server server = new MockS3Server(vertx);
        server.versioned = true;
        server.deniedActions.add("s3:DeleteObjectVersion");
        try (InMemoryConsortium consortium = new InMemoryConsortium(directory)) {
            StoreExecutor executor = new StoreExecutor(
                    vertx, "sweep", consortium.member("clinic").database());
            AttachmentFileService files = new AttachmentFileService(
                    vertx, executor, Optional.of(server.settings()), InstantSource.fixed(NOW));
            List<Digest> erased =
                    List.of(storeDueFile(files, executor, "scan"), storeDueFile(files, executor, "letter"));

            assertThatThrownBy(() -> files.sweep().await()).hasMessageContaining("grant s3:DeleteObjectVersion");
            assertThat(erased)
                    .as("hidden in the meantime")
                    .noneMatch(file -> files.has(file).await());

            server.deniedActions.clear();
            files.sweep().await();

            assertThat(server.versions).isEmpty();
            assertThat(executor.write(session -> new FileDeletionCandidateTable(session).due(NOW))
                            .await())
                    .isEmpty();
            files.close();
        }
    }

    private static Digest storeDueFile(AttachmentFileService files, StoreExecutor executor, String request) {
        Digest file = files.store(new byte[] {1, 2, 3}, request).await().file();
        executor.update(session -> new FileDeletionCandidateTable(session).add(file, Instant.EPOCH))
                .await();
        return file;
    }
}
