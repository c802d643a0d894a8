package health.countersign.app.command;

import health.countersign.app.backup.BackupDirectory;
import health.countersign.platform.operations.SecurityCheck;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Map;

/** Checks that a directory has a recent complete backup. It uses the time in the file name, which survives copying. */
record BackupAgeCheck(Path directory, String name) {
    static final String CHECK = "backup";

    /** One day, plus time for a daily backup to finish. */
    private static final Duration MAX_AGE = Duration.ofHours(26);

    private static final Duration MAX_CLOCK_SKEW = Duration.ofMinutes(5);

    SecurityCheck run(Instant now) {
        Map<String, Instant> latest;
        try {
            latest = BackupDirectory.findLatestComplete(directory);
        } catch (IOException | DateTimeParseException unreadable) {
            return SecurityCheck.unknown(
                    CHECK, "Cannot list the backups in %s (%s). Check --backups.".formatted(directory, unreadable));
        }
        if (latest.isEmpty()) {
            return SecurityCheck.unsafe(CHECK, directory + " has no complete backup. Run 'countersign backup' daily.");
        }
        return latest.containsKey(name)
                ? checkAge(latest.get(name), now)
                : SecurityCheck.unknown(
                        CHECK,
                        "No complete backup is named %s. Select one of these with --backup-name: %s."
                                .formatted(name, String.join(", ", latest.keySet())));
    }

    private SecurityCheck checkAge(Instant time, Instant now) {
        String found = "The latest complete backup of %s is dated %s".formatted(name, time);
        if (time.isAfter(now.plus(MAX_CLOCK_SKEW))) {
            return SecurityCheck.unknown(CHECK, found + ", which is in the future. Check the clocks.");
        }
        return time.isBefore(now.minus(MAX_AGE))
                ? SecurityCheck.unsafe(
                        CHECK,
                        "%s, more than %d hours ago. Run 'countersign backup' daily."
                                .formatted(found, MAX_AGE.toHours()))
                : SecurityCheck.ok(CHECK, found + ".");
    }
}
