package health.countersign.gateway.x12;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import health.countersign.gateway.journal.Journal;
import health.countersign.gateway.journal.JournalSettings;
import health.countersign.platform.settings.Secret;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FolderOutboxTest {
    @Test
    void fileThatCouldNotBePublishedIsDiscardedAndStaysUnwritten(@TempDir Path directory) throws IOException {
        Vertx vertx = Vertx.vertx();
        JournalSettings settings = new JournalSettings(directory, new Secret("k".repeat(32)), Duration.ofDays(1));
        Journal journal = Journal.open(vertx, settings, InstantSource.system()).await();
        try {
            Path obstacle = Files.createDirectories(directory.resolve("out/a.835"));
            WatchedFolder folder = new WatchedFolder(vertx, directory, input -> Future.failedFuture("unused"));
            FolderOutbox outbox = new FolderOutbox(folder, journal, "test");
            FileResponses files = FileResponses.of(Map.of("835", "payment"), Stream.empty());
            assertThatThrownBy(() -> outbox.write("a", files, List.of("key"), Map.of("amount", "80"))
                            .await())
                    .isInstanceOf(IOException.class);
            Files.delete(obstacle);

            Promise<Instant> polled = Promise.promise();
            outbox.start(Instant.EPOCH, Duration.ofDays(1), since -> {
                        polled.complete(since);
                        return Promise.<Instant>promise().future();
                    })
                    .await();
            polled.future().timeout(10, TimeUnit.SECONDS).await();

            assertThat(outbox.unwritten(List.of("key"), key -> key).await()).containsExactly("key");
            assertThat(journal.note("amount").await()).isEmpty();
            assertThat(obstacle.getParent()).isEmptyDirectory();
        } finally {
            journal.close().await();
            vertx.close().await();
        }
    }
}
