package health.countersign.app.backup;

import com.exceptionfactory.jagged.RecipientStanzaWriter;
import health.countersign.app.console.CommandFailure;
import health.countersign.consortium.keys.OwnerOnlyFileWriter;
import health.countersign.domain.Digest;
import health.countersign.gateway.journal.JournalBackup;
import health.countersign.notification.stream.NotificationAuditLogFile;
import health.countersign.store.backup.SnapshotObsoleteException;
import health.countersign.store.backup.StoreSnapshot;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Writes one backup of an organization's folder, while its programs may be running. */
public final class BackupWriter {

    /**
     * A backup that has been written.
     *
     * @param missingFiles the attachment files that belong in the backup, but were missing or damaged
     * @param lacksChanges whether the service lacks committed changes, which an older backup may have
     */
    public record Result(Path file, List<Digest> missingFiles, boolean lacksChanges) {
        public boolean isComplete() {
            return missingFiles.isEmpty();
        }
    }

    static final String JOURNAL = "journal.db";
    static final String NOTIFICATION_LOG = "audit-log.jsonl";

    private static final int MAX_ATTEMPTS = 5;

    private final OrganizationFolder folder;
    private final Set<BackupPart> parts = EnumSet.of(BackupPart.SETTINGS);
    private final List<RecipientStanzaWriter> recipients;
    private final Consumer<String> warnings;

    /**
     * Reads the settings and the recipients.
     *
     * @param only the parts to back up besides the settings; if empty, those of all programs in the folder
     */
    public BackupWriter(Path directory, Set<BackupPart> only, Path recipient, Consumer<String> warnings)
            throws IOException {
        this.folder = OrganizationFolder.read(directory);
        this.recipients = BackupKeys.recipients(recipient);
        this.warnings = warnings;
        parts.addAll(
                only.isEmpty()
                        ? Stream.of(BackupPart.values()).filter(folder::has).toList()
                        : only);
        if (only.isEmpty() && parts.size() == 1) {
            throw CommandFailure.usage(directory + " has no settings of a service, a gateway or a notification service."
                    + " To back up only its files, add --only settings");
        }
    }

    /** Returns the parts that the backup contains. */
    public List<String> parts() {
        return parts.stream().map(BackupPart::toString).toList();
    }

    /**
     * Writes the backup durably. A failure leaves no file.
     *
     * @param release the name and version of this program
     * @param acceptedMissing the attachment files whose absence does not make the backup incomplete
     */
    public Result write(BackupDirectory target, Instant time, String release, Set<Digest> acceptedMissing)
            throws IOException {
        Files.createDirectories(target.directory());
        if (Files.isSameFile(target.directory(), folder.directory())) {
            throw CommandFailure.usage("--out must not be the folder that is backed up");
        }
        target.deletePartialBefore(time);
        BackupManifest manifest =
                new BackupManifest(BackupManifest.FORMAT, time.toString(), release, folder.organization(), parts());
        Path partial = target.partialFile(time);
        OwnerOnlyFileWriter.write(partial, new byte[0]);
        try {
            List<Digest> missing = writeWithRetries(partial, manifest, acceptedMissing);
            try (FileChannel bytes = FileChannel.open(partial, StandardOpenOption.WRITE)) {
                bytes.force(true);
            }
            Path file = missing.isEmpty() ? target.file(time) : target.incompleteFile(time);
            boolean lacksChanges = parts.contains(BackupPart.SERVICE) && hasOverdueChanges(time);
            return new Result(Files.move(partial, file), missing, lacksChanges);
        } finally {
            Files.deleteIfExists(partial);
        }
    }

    private boolean hasOverdueChanges(Instant now) throws IOException {
        try (StoreSnapshot snapshot = StoreSnapshot.open(folder.store())) {
            return snapshot.hasOverdueChanges(now);
        }
    }

    private List<Digest> writeWithRetries(Path file, BackupManifest manifest, Set<Digest> acceptedMissing)
            throws IOException {
        for (int attempt = 1; attempt < MAX_ATTEMPTS; attempt++) {
            try {
                return writeArchive(file, manifest, acceptedMissing);
            } catch (SnapshotObsoleteException obsolete) {
                warnings.accept(obsolete.getMessage() + "; starting the backup again");
            }
        }
        return writeArchive(file, manifest, acceptedMissing);
    }

    /** Writes all parts, and returns the attachment files that are missing. */
    private List<Digest> writeArchive(Path file, BackupManifest manifest, Set<Digest> acceptedMissing)
            throws IOException {
        List<Digest> missing = new ArrayList<>();
        try (FileChannel channel =
                        FileChannel.open(file, StandardOpenOption.WRITE, StandardOpenOption.TRUNCATE_EXISTING);
                ArchiveWriter archive = new ArchiveWriter(channel, recipients)) {
            archive.addJson(BackupManifest.ENTRY, manifest);
            for (BackupPart part : parts) {
                switch (part) {
                    case SETTINGS ->
                        new SettingsBackup(archive, warnings)
                                .write(SettingsFileFinder.find(folder, file.getParent(), warnings));
                    case SERVICE -> {
                        folder.installNetworkSettings();
                        new ServiceBackup(archive, folder.store(), folder.organization(), acceptedMissing, missing::add)
                                .write(folder.keyCipher());
                    }
                    case GATEWAY ->
                        archive.add(part.prefix() + JOURNAL, out -> JournalBackup.write(folder.journal(), out));
                    case NOTIFICATION -> writeNotificationLog(archive);
                }
            }
            archive.finish();
        }
        return List.copyOf(missing);
    }

    private void writeNotificationLog(ArchiveWriter archive) throws IOException {
        Path log = folder.notificationAuditLog();
        if (Files.notExists(log)) {
            warnings.accept(
                    "the notification service's audit log " + log + " does not exist, so it is not in the backup");
        } else {
            archive.add(BackupPart.NOTIFICATION.prefix() + NOTIFICATION_LOG, new NotificationAuditLogFile(log)::copyTo);
        }
    }
}
