package health.countersign.app.backup;

import health.countersign.domain.Digest;
import health.countersign.member.attachment.AttachmentCopier;
import health.countersign.store.backup.StoreSnapshot;
import health.countersign.store.engine.AttachmentLocationSettings;
import health.countersign.store.engine.KeyCipher;
import health.countersign.store.engine.ReadModelDatabaseSettings;
import health.countersign.store.engine.StorePart;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/**
 * Adds the database and the attachment files of an organization's own service to a backup.
 *
 * @param acceptedMissing the attachment files whose loss the operator has accepted
 * @param onMissing receives each other file that the organization should have, but that is missing or damaged
 */
record ServiceBackup(
        ArchiveWriter archive,
        ReadModelDatabaseSettings store,
        String organization,
        Set<Digest> acceptedMissing,
        Consumer<Digest> onMissing) {

    static final String DESCRIPTION = "database.json";
    static final String TABLE_SUFFIX = ".jsonl";
    static final String ATTACHMENTS = "attachments/";

    /** The number of files in each nested archive. A ZIP writer remembers every name, so one archive would not do. */
    private static final int FILES_PER_ARCHIVE = 1_000;

    /** With SQLite, other processes see a write of the service about a second late. */
    private static final Duration MAX_SNAPSHOT_LAG = Duration.ofMillis(1_500);

    /** Returns the start of the names of a part's tables. */
    static String prefix(StorePart part) {
        return part == StorePart.READ_MODEL ? "read-model/" : "audit-log/";
    }

    void write(KeyCipher keyCipher) throws IOException {
        try (StoreSnapshot snapshot = StoreSnapshot.open(store)) {
            archive.addJson(entry(DESCRIPTION), snapshot.describe());
            for (StorePart part : StorePart.values()) {
                writeTables(snapshot, part, keyCipher);
            }
        }
        Optional<AttachmentLocationSettings> location = store.effectiveAttachments();
        if (location.isPresent()) {
            writeAttachments(location.get());
        }
    }

    private void writeTables(StoreSnapshot snapshot, StorePart part, KeyCipher keyCipher) throws IOException {
        for (String table : snapshot.tables(part)) {
            archive.add(
                    entry(prefix(part) + table + TABLE_SUFFIX),
                    out -> snapshot.writeTable(part, table, keyCipher, out));
        }
    }

    private void writeAttachments(AttachmentLocationSettings location) throws IOException {
        List<Digest> page = filesAfter(Optional.empty());
        try (AttachmentCopier copier = new AttachmentCopier(location)) {
            for (int number = 1; !page.isEmpty(); number++) {
                List<Digest> files = page;
                archive.addUncompressed(entry(ATTACHMENTS + number + ".zip"), out -> writeFiles(copier, files, out));
                page = filesAfter(Optional.of(files.get(files.size() - 1)));
            }
        }
    }

    /** Takes a new snapshot for each page, because a snapshot must not stay open while large files are copied. */
    private List<Digest> filesAfter(Optional<Digest> last) throws IOException {
        try (StoreSnapshot snapshot = StoreSnapshot.open(store)) {
            return snapshot.attachmentFiles(organization, last, FILES_PER_ARCHIVE);
        }
    }

    /** Writes a nested archive. A missing or damaged file gets an empty entry, which a restore recognizes. */
    private void writeFiles(AttachmentCopier copier, List<Digest> files, OutputStream out) throws IOException {
        try (ZipOutputStream nested = new ZipOutputStream(new BufferedOutputStream(out, ArchiveWriter.BUFFER_BYTES))) {
            nested.setLevel(Deflater.NO_COMPRESSION);
            List<Digest> failed = new ArrayList<>();
            for (Digest file : files) {
                if (!copier.copyTo(file, () -> startEntry(nested, file)) && !acceptedMissing.contains(file)) {
                    failed.add(file);
                }
            }
            for (Digest file : withoutErased(failed)) {
                startEntry(nested, file);
                onMissing.accept(file);
            }
        }
    }

    private static OutputStream startEntry(ZipOutputStream nested, Digest file) throws IOException {
        nested.putNextEntry(new ZipEntry(file.hex()));
        return nested;
    }

    /** Leaves out the files that the service has erased since they were listed. */
    private List<Digest> withoutErased(List<Digest> files) throws IOException {
        if (files.isEmpty() || stillExpected(files).isEmpty()) {
            return List.of();
        }
        LockSupport.parkNanos(MAX_SNAPSHOT_LAG.toNanos());
        return stillExpected(files);
    }

    private List<Digest> stillExpected(List<Digest> files) throws IOException {
        List<Digest> expected = new ArrayList<>();
        try (StoreSnapshot snapshot = StoreSnapshot.open(store)) {
            for (Digest file : files) {
                if (snapshot.expectsAttachmentFile(organization, file)) {
                    expected.add(file);
                }
            }
        }
        return expected;
    }

    private static String entry(String name) {
        return BackupPart.SERVICE.prefix() + name;
    }
}
