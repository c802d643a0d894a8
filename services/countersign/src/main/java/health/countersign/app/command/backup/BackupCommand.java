package health.countersign.app.command.backup;

import health.countersign.app.backup.BackupDirectory;
import health.countersign.app.backup.BackupPart;
import health.countersign.app.backup.BackupWriter;
import health.countersign.app.backup.OrganizationFolder;
import health.countersign.app.command.option.ConsoleCommand;
import health.countersign.app.command.option.VersionProvider;
import health.countersign.app.console.CommandFailure;
import health.countersign.app.console.Console;
import health.countersign.app.console.ExitCode;
import health.countersign.domain.Digest;
import health.countersign.gateway.journal.JournalException;
import health.countersign.platform.operations.WallClock;
import health.countersign.platform.settings.Settings;
import health.countersign.platform.settings.SettingsException;
import health.countersign.store.engine.StoreException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code countersign backup}: writes an encrypted backup of a running organization. */
@Command(
        name = "backup",
        description = {
            "Writes an encrypted backup of an organization.",
            "The backup holds the folder's settings and working keys, the read model, the access audit logs, the"
                    + " attachment files and the gateway's journal. It never holds a recovery key. The programs can"
                    + " keep running. Run the command as the user that runs them."
        },
        footer = "  countersign backup hospital-a --recipient recipient --out backups --keep 30d",
        exitCodeList = {
            "0:The backup is complete.",
            "2:Invalid usage or settings.",
            "3:Cannot read the data or write the backup. No backup was deleted.",
            "5:The backup was written, but lacks files or changes. No backup was deleted."
        })
public final class BackupCommand extends ConsoleCommand {

    private record Retention(Duration keep) {}

    @Parameters(
            paramLabel = "FOLDER",
            description = "Folder with the settings files of the organization's programs. For a consortium"
                    + " directory, each of its organizations gets a backup.")
    private Path folder;

    @Option(
            names = "--recipient",
            paramLabel = "FILE",
            required = true,
            description = "File with the key that encrypts the backup; see 'countersign keys generate-backup'.")
    private Path recipient;

    @Option(names = "--out", paramLabel = "DIR", required = true, description = "Directory for the backup file.")
    private Path out;

    @Option(
            names = "--name",
            paramLabel = "NAME",
            description = "Start of the file's name (default: the folder's name, and the parts given with --only).")
    private String name;

    @Option(
            names = "--only",
            paramLabel = "PART",
            split = ",",
            description = "Back up only these parts and the settings: ${COMPLETION-CANDIDATES}.")
    private Set<BackupPart> only = EnumSet.noneOf(BackupPart.class);

    @Option(
            names = "--keep",
            paramLabel = "DURATION",
            description = "After a complete backup, delete the backups of this name that are older, such as 30d.")
    private String keep;

    @Option(
            names = "--accept-missing",
            paramLabel = "HASH",
            split = ",",
            description = "Attachment files that are permanently lost. A backup without them is complete.")
    private List<String> acceptedMissing = new ArrayList<>();

    @Override
    protected int run(Console console) {
        Optional<Duration> retention = Optional.ofNullable(keep).map(BackupCommand::parseRetention);
        Instant now = WallClock.system().instant().truncatedTo(ChronoUnit.SECONDS);
        try {
            List<Path> sources = OrganizationFolder.select(folder, only);
            boolean complete = true;
            boolean lacksChanges = false;
            for (Path source : sources) {
                BackupWriter.Result result = backUp(source, now, console);
                complete &= result.isComplete();
                lacksChanges |= result.lacksChanges();
            }
            if (!complete) {
                console.note("the backup is incomplete, so no older backup was deleted. Recover the attachment files,"
                        + " or name those that are permanently lost with --accept-missing; see docs/recovery/guide.md");
                return ExitCode.INCOMPLETE;
            }
            if (retention.isPresent() && lacksChanges) {
                console.note("the service lacks committed changes, so no older backup was deleted. Recover them, or"
                        + " acknowledge their loss; see 'countersign missing-data'");
                return ExitCode.INCOMPLETE;
            }
            if (retention.isPresent()) {
                int deleted = 0;
                for (Path source : sources) {
                    deleted += target(source).deleteBefore(now.minus(retention.get()));
                }
                console.line("deleted %,d backups older than %s".formatted(deleted, keep));
            }
        } catch (IOException | StoreException | JournalException failure) {
            throw FailureDescriber.of("back up " + folder, failure);
        }
        return ExitCode.OK;
    }

    private BackupWriter.Result backUp(Path source, Instant now, Console console) throws IOException {
        Set<Digest> accepted =
                acceptedMissing.stream().map(BackupCommand::parseHash).collect(Collectors.toSet());
        BackupWriter writer = new BackupWriter(source, only, recipient, warning -> console.note("warning: " + warning));
        BackupWriter.Result result = writer.write(target(source), now, new VersionProvider().getVersion()[0], accepted);
        for (Digest file : result.missingFiles()) {
            console.note("warning: the attachment file %s is missing or damaged, so it is not in the backup"
                    .formatted(file.hex()));
        }
        console.line("wrote %s (%,d bytes): %s"
                .formatted(result.file(), Files.size(result.file()), String.join(", ", writer.parts())));
        return result;
    }

    private BackupDirectory target(Path source) {
        Path folderName = source.toAbsolutePath().normalize().getFileName();
        if (name != null) {
            return new BackupDirectory(out, source.equals(folder) ? name : name + "-" + folderName);
        }
        String parts = only.stream().sorted().map(part -> "-" + part).collect(Collectors.joining());
        return new BackupDirectory(out, folderName + parts);
    }

    private static Digest parseHash(String text) {
        try {
            return new Digest(text);
        } catch (IllegalArgumentException malformed) {
            throw CommandFailure.usage(
                    "--accept-missing must be the 64 hex digits of an attachment file, but is '" + text + "'",
                    malformed);
        }
    }

    private static Duration parseRetention(String text) {
        try {
            return Settings.of(Retention.class, Map.of("keep", text)).keep();
        } catch (SettingsException malformed) {
            throw CommandFailure.usage("--keep must be a duration with a unit, such as 12h or 30d", malformed);
        }
    }
}
