package health.countersign.app.command;

import health.countersign.app.command.backup.GenerateBackupKeyCommand;
import health.countersign.app.command.option.CommandGroup;
import health.countersign.app.command.option.ConsoleCommand;
import health.countersign.app.command.option.VaultOption;
import health.countersign.app.console.CommandFailure;
import health.countersign.app.console.Console;
import health.countersign.app.console.ExitCode;
import health.countersign.domain.CanonicalJson;
import health.countersign.domain.Organization;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code countersign keys}: creates, protects and destroys an organization's keys. */
@Command(
        name = "keys",
        description = "Creates and protects an organization's keys, and destroys replaced keys.",
        footer = {
            "  countersign keys generate --out keys --offline /media/stick/keys",
            "  countersign keys destroy-replaced --dir data"
        },
        exitCodeList = {"0:Success.", "2:Invalid usage.", "3:Cannot write files."},
        subcommands = {
            KeysCommand.Generate.class,
            GenerateBackupKeyCommand.class,
            ProtectKeysCommand.class,
            DestroyReplacedKeysCommand.class
        })
public final class KeysCommand extends CommandGroup {
    /** {@code countersign keys generate}: creates an organization's signing, encryption and recovery keys. */
    @Command(
            name = "generate",
            description = {
                "Creates the four keys of an organization.",
                "Generates approval, seal and recovery keys (Ed25519) and a wrapping key (X25519). Each"
                        + " key is written to its own file, readable only by its owner. The public keys are"
                        + " printed in the format of the consortium document. Existing keys are never overwritten.",
                "With --vault, only the recovery key is a usable file. The other files refer to the key service."
            },
            footer = "  countersign keys generate --out keys --offline /media/stick/keys",
            exitCodeList = {
                "0:The keys were created.",
                "2:Invalid usage, or keys already exist.",
                "3:Cannot write files or use the key service."
            })
    static final class Generate extends ConsoleCommand {
        @Option(
                names = "--out",
                paramLabel = "DIR",
                required = true,
                description = "Directory for the keys that the services use.")
        private Path out;

        @Option(
                names = "--offline",
                paramLabel = "DIR",
                required = true,
                description = "Directory for the recovery key. Store it offline: the services do not need it.")
        private Path offline;

        @Mixin
        private VaultOption vault;

        @Override
        protected int run(Console console) {
            Organization.Keys keys;
            try {
                keys = vault.keys(out).generate(offline);
            } catch (FileAlreadyExistsException there) {
                throw CommandFailure.usage("a key already exists: " + there.getFile(), there);
            } catch (IOException unwritable) {
                throw CommandFailure.unreachable("cannot write the keys: " + unwritable.getMessage(), unwritable);
            }
            console.line(CanonicalJson.text(keys.tree()));
            return ExitCode.OK;
        }
    }
}
