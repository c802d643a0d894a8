package health.countersign.app.command.consortium;

import health.countersign.app.console.ShellCommand;
import health.countersign.app.consortium.ConsortiumFiles;
import health.countersign.consortium.amendment.OfflineKeys;
import health.countersign.domain.OrganizationId;
import health.countersign.ledger.Ed25519;
import java.io.IOException;
import java.nio.file.Path;
import picocli.CommandLine.Option;

/** {@code --offline}: the directory that holds an organization's recovery keys while a command runs. */
final class OfflineOption {
    @Option(
            names = "--offline",
            paramLabel = "DIR",
            description = "Directory that contains your recovery key. Default: offline/ID in the consortium directory.")
    private Path offline;

    Path directory(ConsortiumFiles files, OrganizationId self) {
        return offline == null ? files.offline().resolve(self.value()) : offline;
    }

    OfflineKeys keys(ConsortiumFiles files, OrganizationId self) throws IOException {
        return new OfflineKeys(self, directory(files, self), Ed25519.preferred());
    }

    /** Adds the same option to another command. */
    ShellCommand appendTo(ShellCommand command) {
        return offline == null ? command : command.and("--offline", offline);
    }
}
