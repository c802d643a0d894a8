package health.countersign.member.attachment;

import static health.countersign.member.InMemoryConsortium.NOW;
import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.domain.ChangeId;
import health.countersign.domain.Digest;
import health.countersign.member.InMemoryConsortium;
import health.countersign.member.InMemoryConsortiumTestBase;
import health.countersign.member.restriction.RestrictionFixtures;
import health.countersign.member.runtime.StoreExecutor;
import health.countersign.store.content.Content;
import health.countersign.store.engine.AttachmentLocationSettings;
import health.countersign.store.entry.EscrowTable;
import io.vertx.core.Vertx;
import io.vertx.junit5.VertxExtension;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(VertxExtension.class)
@Tag("campaign")
class FileStoreScannerTest extends InMemoryConsortiumTestBase {
    @Test
    void corruptEscrowFileIsQueuedForAnotherDownload(Vertx vertx) throws IOException {
        Content.Entry note = RestrictionFixtures.labeled("R", InMemoryConsortium.observation("note", "final"));
        ChangeId change = consortium
                .proposeAndCommit("clinic", InMemoryConsortium.change(consortium.openCard(), note))
                .proposal()
                .id();
        StoreExecutor store = new StoreExecutor(vertx, "scan", hospital.database());
        Path storage = directory.resolve("files");
        AttachmentFileService files = new AttachmentFileService(
                vertx,
                store,
                Optional.of(new AttachmentLocationSettings(Optional.of(storage), Optional.empty())),
                InstantSource.fixed(NOW));
        Digest file = files.store(new byte[] {1}, "scan").await().file();
        hospital.run(session -> {
            new EscrowTable(session).addFile(change, file);
            new EscrowTable(session).finishDownload(change);
        });
        assertThat(scan(store, files)).isEmpty();

        new DirectoryFileStore(storage).put(file, Files.writeString(directory.resolve("scratch"), "corrupt"));

        assertThat(scan(store, files)).extracting(EscrowTable.Download::change).containsExactly(change);
        assertThat(files.hasIntact(file).await()).isFalse();
    }

    private static List<EscrowTable.Download> scan(StoreExecutor store, AttachmentFileService files) {
        return new FileStoreScanner(store, files, InstantSource.fixed(NOW))
                .scanPage()
                .compose(scanned -> store.read(session -> new EscrowTable(session).dueDownloads(NOW, 9)))
                .await();
    }
}
