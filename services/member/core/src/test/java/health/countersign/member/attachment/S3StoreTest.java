package health.countersign.member.attachment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import health.countersign.member.attachment.MockS3Server.Version;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.junit5.VertxExtension;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the {@link FileStore} contract tests against an in-memory mock of S3. */
@ExtendWith(VertxExtension.class)
class S3StoreTest extends FileStoreContract {
    private MockS3Server server;

    @BeforeEach
    void start(Vertx vertx) {
        server = new MockS3Server(vertx);
    }

    @Override
    FileStore open() {
        return server.openStore();
    }

    @Test
    void uploadFailsIfServerStoresDifferentBytes() {
        server.onUpload = body -> body.appendString("\r\n");

        try (FileStore store = open()) {
            assertThatThrownBy(() -> put(store, BYTES)).hasMessageContaining("returned different bytes");
        }
    }

    @Test
    void deleteRemovesEveryVersionAndDeleteMarkerOfTheFileOnly() throws IOException {
        Version otherFile = new Version(NAME.hex() + ".copy", "7", Optional.of(Buffer.buffer("other")));
        try (FileStore store = open()) {
            put(store, BYTES);
            server.versioned = true;
            put(store, BYTES);
            server.versions.add(0, new Version(NAME.hex(), "earlier-marker", Optional.empty()));
            put(store, BYTES);
            server.versions.add(otherFile);

            store.delete(NAME);
            store.delete(NAME);
        }

        assertThat(server.versions).containsExactly(otherFile);
    }

    @ParameterizedTest
    @ValueSource(strings = {"s3:ListBucketVersions", "s3:DeleteObjectVersion"})
    void deleteNamesTheMissingPermissionUntilItIsGranted(String permission) throws IOException {
        server.versioned = true;
        server.deniedActions.add(permission);
        try (FileStore store = open()) {
            put(store, BYTES);

            for (int attempt = 0; attempt < 3; attempt++) {
                BulkFileDeletionResult deletion = BulkFileDeletionResult.run(store, List.of(NAME));
                assertThat(deletion.deleted()).isEmpty();
                assertThat(deletion.failure().orElseThrow())
                        .hasMessageContainingAll("'records'", "grant " + permission);
            }
            assertThat(store.has(NAME)).isFalse();
            assertThat(server.versions)
                    .as("the file and a single delete marker")
                    .hasSize(2);

            server.deniedActions.clear();
            assertThat(BulkFileDeletionResult.run(store, List.of(NAME)))
                    .isEqualTo(new BulkFileDeletionResult(List.of(NAME), Optional.empty()));
        }
        assertThat(server.versions).isEmpty();
    }

    @Test
    void deleteFailsIfTheServerKeepsAVersion() throws IOException {
        server.versioned = true;
        server.ignoresVersionDeletes = true;
        try (FileStore store = open()) {
            put(store, BYTES);

            assertThatThrownBy(() -> store.delete(NAME)).hasMessageContaining("still lists versions");
        }
    }

    @Test
    void unversionedBucketNeedsNoPermissionsForVersions() throws IOException {
        server.deniedActions.addAll(List.of("s3:ListBucketVersions", "s3:DeleteObjectVersion"));
        try (FileStore store = open()) {
            put(store, BYTES);

            store.delete(NAME);
        }

        assertThat(server.versions).isEmpty();
    }
}
