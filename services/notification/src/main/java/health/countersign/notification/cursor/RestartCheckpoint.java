package health.countersign.notification.cursor;

import health.countersign.domain.OrganizationId;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Saves the current Kafka read position to a file, so that the process can resume there after a restart. This is only
 * an optimization. If the file is missing or was written for a different Kafka log, the process rereads more records.
 * Confined to one event loop.
 */
public final class RestartCheckpoint {
    /**
     * A dummy organization id. {@link CursorCodec} requires an organization for every cursor, but the restart cursor
     * belongs to the notification service itself.
     */
    private static final OrganizationId OWNER = new OrganizationId("notification");

    private static final Logger LOG = LoggerFactory.getLogger(RestartCheckpoint.class);

    private final Vertx vertx;
    private final Path file;
    private final CursorCodec cursors;
    private boolean failed;

    public RestartCheckpoint(Vertx vertx, Path file, CursorCodec cursors) {
        this.vertx = vertx;
        this.file = file;
        this.cursors = cursors;
    }

    public Future<Optional<SubscriptionPosition>> read() {
        return vertx.executeBlocking(() -> Files.readString(file))
                .map(cursor -> Optional.of(cursors.decode(OWNER, cursor)))
                .otherwise(Optional.empty());
    }

    /** Writes the checkpoint. The future succeeds even if the write fails; the first failure is logged. */
    public Future<Void> write(SubscriptionPosition position) {
        String cursor = cursors.encode(OWNER, position);
        return vertx.executeBlocking(() -> replace(cursor)).<Void>mapEmpty().recover(failure -> {
            if (!failed) {
                LOG.atWarn()
                        .addKeyValue("file", file)
                        .addKeyValue("why", failure.toString())
                        .log("failed to write the restart checkpoint; the next startup will take longer");
            }
            failed = true;
            return Future.succeededFuture();
        });
    }

    /** Replaces the file atomically. The temporary file has a unique name, because replicas may share the directory. */
    private Path replace(String cursor) throws IOException {
        Path next = Files.createTempFile(file.toAbsolutePath().getParent(), file.getFileName() + ".", ".tmp");
        try {
            Files.writeString(next, cursor);
            return Files.move(next, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
        } finally {
            Files.deleteIfExists(next);
        }
    }
}
