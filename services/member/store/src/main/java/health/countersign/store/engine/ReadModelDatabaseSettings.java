package health.countersign.store.engine;

import health.countersign.platform.operations.WallClock;
import health.countersign.platform.settings.Default;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.format.DateTimeParseException;
import java.time.temporal.ChronoUnit;
import java.util.Optional;

/**
 * The location of an organization's read model: a SQLite file or a PostgreSQL database.
 *
 * @param newRecord a date, such as {@code 2031-05-04}, on which the service is allowed to replace a lost access audit
 *     log with an empty one
 * @param attachments the location of attachment files; with SQLite, the default is a directory next to the audit log
 */
public record ReadModelDatabaseSettings(
        Optional<File> sqlite,
        Optional<PostgresSettings> postgres,
        Optional<String> newRecord,
        Optional<AttachmentLocationSettings> attachments) {
    public ReadModelDatabaseSettings {
        newRecord.ifPresent(ReadModelDatabaseSettings::parseDate);
        if (sqlite.isPresent() == postgres.isPresent()) {
            throw new IllegalArgumentException("exactly one of 'sqlite' and 'postgres' must be set");
        }
    }

    /**
     * The settings of a read model in a SQLite file.
     *
     * @param file the file; it is created with its parent directories if it does not exist
     * @param durability with {@code full}, a commit survives a power failure. With {@code process}, it survives only a
     *     process crash.
     */
    public record File(Path file, @Default("full") Durability durability) {
        private static final String VIEW = "view";

        /**
         * Returns the path of the access audit log, which must survive when the read model is deleted.
         *
         * <p>Normally, the log is in the same directory as the read model. If that directory is named {@code view}, the
         * log is in the parent directory instead, because operators delete {@code view} to rebuild the read model.
         * However, the log stays in {@code view} in any of these cases:
         *
         * <ul>
         *   <li>The log already exists in {@code view}.
         *   <li>The parent directory is not writable.
         *   <li>{@code view} is a separately mounted volume, so files outside it would not persist.
         * </ul>
         */
        public Path auditLogFile() {
            Path directory = file.toAbsolutePath().getParent();
            Path beside = directory.resolve("reads-of-" + file.getFileName());
            boolean outside = directory.endsWith(VIEW) && !Files.exists(beside) && isOnParentVolume(directory);
            return outside ? directory.resolveSibling(beside.getFileName()) : beside;
        }

        private static boolean isOnParentVolume(Path directory) {
            Path parent = directory.getParent();
            try {
                return Files.isWritable(parent)
                        && (!Files.exists(directory)
                                || Files.getFileStore(parent).equals(Files.getFileStore(directory)));
            } catch (IOException unknown) {
                return false;
            }
        }
    }

    private static LocalDate parseDate(String text) {
        try {
            return LocalDate.parse(text);
        } catch (DateTimeParseException e) {
            throw new IllegalArgumentException("'new-record' must be a date such as 2031-05-04", e);
        }
    }

    /**
     * Returns the location of attachment files. It is empty if the read model is in PostgreSQL and no location is
     * configured.
     */
    public Optional<AttachmentLocationSettings> effectiveAttachments() {
        return attachments.or(() -> sqlite.map(view -> view.auditLogFile()
                        .resolveSibling("attachments-of-" + view.file().getFileName()))
                .map(directory -> new AttachmentLocationSettings(Optional.of(directory), Optional.empty())));
    }

    /**
     * Returns whether the service is allowed to replace a lost audit log with an empty one. An operator allows this by
     * setting {@code new-record} to the current date. The setting applies only within one day of that date, so that a
     * forgotten setting cannot hide a later loss of the log.
     */
    public boolean allowsNewAuditLog() {
        LocalDate today = WallClock.system().instant().atOffset(ZoneOffset.UTC).toLocalDate();
        return newRecord
                .map(ReadModelDatabaseSettings::parseDate)
                .filter(day -> Math.abs(ChronoUnit.DAYS.between(day, today)) <= 1)
                .isPresent();
    }

    public static ReadModelDatabaseSettings sqlite(Path file, Durability durability) {
        return new ReadModelDatabaseSettings(
                Optional.of(new File(file, durability)), Optional.empty(), Optional.empty(), Optional.empty());
    }

    public static ReadModelDatabaseSettings postgres(PostgresSettings settings) {
        return new ReadModelDatabaseSettings(
                Optional.empty(), Optional.of(settings), Optional.empty(), Optional.empty());
    }
}
