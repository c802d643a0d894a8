package health.countersign.app.command;

import health.countersign.app.command.option.ConsoleCommand;
import health.countersign.app.console.CommandFailure;
import health.countersign.app.console.Console;
import health.countersign.app.console.ExitCode;
import health.countersign.domain.HashChainPosition;
import health.countersign.domain.HashChainVerifier.AuditVerdict;
import health.countersign.notification.stream.NotificationAuditLogFile;
import health.countersign.platform.settings.Settings;
import health.countersign.server.MemberSettings;
import health.countersign.store.audit.AuditLogVerifier;
import health.countersign.store.engine.StoreException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code countersign reads verify}: checks that no row of the access audit log was changed or removed. */
@Command(
        name = "verify",
        description = {
            "Verifies that no row of an access audit log was changed or removed.",
            "Each row's hash includes the previous row. The command does not contact any service. Save"
                    + " the last hash that it prints, and pass that hash to the next run with --contains. The next"
                    + " run can then also detect rows removed from the end, or a completely rewritten log."
        },
        footer = {
            "  countersign reads verify organizations/hospital-a/medical.yaml",
            "  countersign reads verify copy/reads-of-view.db --contains 5f70bf18a0860070…"
        },
        exitCodeList = {
            "0:No row was changed or removed.",
            "1:A row was changed or removed, or no row has the given hash.",
            "2:Invalid usage.",
            "3:Cannot read the audit log."
        })
public final class VerifyAuditLogCommand extends ConsoleCommand {
    private static final byte[] SQLITE_MAGIC = "SQLite format 3\0".getBytes(StandardCharsets.US_ASCII);

    @Parameters(
            paramLabel = "FILE",
            description = "Path of the audit log, or of the settings file of an organization's service. The log"
                    + " is reads-of-view.db for an organization's service, and reads-of-streams.jsonl for a"
                    + " notification service.")
    private Path file;

    @Option(
            names = "--contains",
            paramLabel = "HASH",
            description = "Row hash printed by an earlier check. The audit log must still contain it.")
    private String noted;

    @Override
    protected int run(Console console) {
        AuditVerdict verdict = verify();
        HashChainPosition end = verdict.end();
        if (!verdict.isIntact()) {
            console.line("audit log row %,d was changed, or rows are missing before it".formatted(end.length() + 1));
            return ExitCode.NO;
        }
        if (!verdict.hasCheckpoint()) {
            console.line("no row has the hash %s: rows were removed or rewritten".formatted(noted));
            return ExitCode.NO;
        }
        String redacted =
                verdict.redacted() == 0 ? "" : " except %,d redacted by erasures".formatted(verdict.redacted());
        console.line("%,d rows, none changed or removed%s; the last one has the hash %s"
                .formatted(end.length(), redacted, end.length() == 0 ? "(none)" : end.head()));
        return ExitCode.OK;
    }

    private AuditVerdict verify() {
        try {
            Optional<String> hash = Optional.ofNullable(noted);
            if (file.toString().endsWith(".jsonl")) {
                return NotificationAuditLogFile.audit(file, hash);
            }
            return isSqliteFile()
                    ? AuditLogVerifier.of(file, hash)
                    : AuditLogVerifier.of(
                            Settings.load(MemberSettings.class, Optional.of(file))
                                    .store(),
                            hash);

        } catch (IOException unreadable) {
            throw CommandFailure.usage("cannot read the file %s".formatted(file), unreadable);
        } catch (StoreException unreadable) {
            throw CommandFailure.unreachable("cannot read the audit log: " + unreadable.getMessage(), unreadable);
        }
    }

    private boolean isSqliteFile() throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            return Arrays.equals(in.readNBytes(SQLITE_MAGIC.length), SQLITE_MAGIC);
        }
    }
}
