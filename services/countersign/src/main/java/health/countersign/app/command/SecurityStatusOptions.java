package health.countersign.app.command;

import health.countersign.app.command.option.CallerOptions;
import health.countersign.app.command.option.ConsortiumApiClient;
import health.countersign.app.console.CommandFailure;
import health.countersign.platform.operations.SecurityCheck;
import health.countersign.platform.operations.WallClock;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Option;

/** The options of {@code countersign status --security}, and the checks that they select. */
final class SecurityStatusOptions {
    private static final List<String> SERVICE_CHECKS = List.of(
            "api-tls", "kafka-tls", "database-tls", "outbound-tls", "issuer", "keys", "ledger", SecurityCheck.MLLP);

    @Option(names = "--security", description = "List what is unsafe about the running service instead.")
    private boolean requested;

    @Option(
            names = "--backups",
            paramLabel = "DIRECTORY",
            description = "With --security, the directory in which to look for a recent backup.")
    private Path backups;

    @Option(
            names = "--backup-name",
            paramLabel = "NAME",
            description = "With --backups, the name of the backups. Default: the organization's ID.")
    private String backupName;

    boolean isRequested() {
        return requested;
    }

    /** Fails the command if an option would have no effect. */
    void validate() {
        if (backups != null && !requested) {
            throw CommandFailure.usage("--backups requires --security");
        }
        if (backupName != null && backups == null) {
            throw CommandFailure.usage("--backup-name requires --backups");
        }
    }

    /** Returns the service's own checks, followed by the check of the backups. */
    List<SecurityCheck> runChecks(CallerOptions caller) {
        JsonObject status = new ConsortiumApiClient(caller).statusWithSecurity();
        List<SecurityCheck> checks = new ArrayList<>();
        JsonArray reported = status.getJsonArray("security", new JsonArray());
        for (int i = 0; i < reported.size(); i++) {
            JsonObject each = reported.getJsonObject(i);
            checks.add(new SecurityCheck(each.getString("check"), each.getString("result"), each.getString("detail")));
        }
        for (String name : SERVICE_CHECKS) {
            if (checks.stream().map(SecurityCheck::check).noneMatch(name::equals)) {
                checks.add(
                        SecurityCheck.unknown(name, "The service does not report this. Check its URL, or upgrade it."));
            }
        }
        checks.add(checkBackups(backupName == null ? status.getString("organization") : backupName));
        return checks;
    }

    private SecurityCheck checkBackups(String name) {
        if (backups == null) {
            return SecurityCheck.unknown(BackupAgeCheck.CHECK, "Name the directory of the backups with --backups.");
        }
        return name == null
                ? SecurityCheck.unknown(BackupAgeCheck.CHECK, "Name the backups with --backup-name.")
                : new BackupAgeCheck(backups, name).run(WallClock.system().instant());
    }
}
