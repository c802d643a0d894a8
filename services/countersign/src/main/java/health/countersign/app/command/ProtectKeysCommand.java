package health.countersign.app.command;

import health.countersign.app.command.option.ConsoleCommand;
import health.countersign.app.command.option.VaultOption;
import health.countersign.app.console.CommandFailure;
import health.countersign.app.console.Console;
import health.countersign.app.console.ExitCode;
import health.countersign.app.consortium.SettingsFile;
import health.countersign.consortium.keys.DatabaseKeyFile;
import health.countersign.consortium.keys.KeyDirectory;
import health.countersign.consortium.vault.VaultSettings;
import health.countersign.domain.MalformedException;
import health.countersign.platform.settings.Settings;
import health.countersign.store.Database;
import health.countersign.store.engine.KeyCipher;
import health.countersign.store.engine.ReadModelDatabaseSettings;
import health.countersign.store.engine.StoreException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Path;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code countersign keys protect}: puts an organization's existing decryption keys under its key service. */
@Command(
        name = "protect",
        description = {
            "Encrypts your existing decryption keys with your key service.",
            "Encrypts the wrapping keys in the key files and the keys in the database, and overwrites the old values."
                    + " Stop all replicas of the service first. If the command is interrupted, run it again."
                    + " Signing keys move into the key service only by a key rotation."
        },
        footer = {
            "  countersign keys protect --settings medical.yaml --vault operator.yaml",
            "  countersign keys protect --keys keys --vault operator.yaml"
        },
        exitCodeList = {
            "0:The keys are encrypted.",
            "1:Nothing was changed, because the service is running.",
            "2:Invalid usage, settings or key files.",
            "3:Cannot use the key service, the key files or the database."
        })
final class ProtectKeysCommand extends ConsoleCommand {
    private static final int CONNECT_TIMEOUT_MILLIS = 2_000;

    /** The section {@code vault} is required, because the service could not start without it afterward. */
    private record ServicePart(Path keys, VaultSettings vault, ReadModelDatabaseSettings store) {}

    @Option(names = "--settings", paramLabel = "FILE", description = "Settings file of your organization's service.")
    private Path settings;

    @Option(
            names = "--keys",
            paramLabel = "DIR",
            description = "Key directory, if the database is elsewhere, as in Kubernetes. The service encrypts the"
                    + " keys in its database when it starts with the new files.")
    private Path keyDirectory;

    @Mixin
    private VaultOption vault;

    @Override
    protected int run(Console console) {
        if (!vault.isGiven() || (settings == null) == (keyDirectory == null)) {
            throw CommandFailure.usage("specify --vault, and either --settings or --keys");
        }
        try {
            if (settings == null) {
                protectFiles(keyDirectory, console);
            } else {
                protectService(Settings.loadPart(ServicePart.class, settings), console);
            }
        } catch (IOException | StoreException failed) {
            throw CommandFailure.unreachable(
                    "cannot protect the keys: %s. Correct this and run the command again".formatted(failed), failed);
        } catch (MalformedException unusable) {
            throw CommandFailure.usage(unusable.getMessage(), unusable);
        }
        console.line(
                "next: replace all copies of the key files, including the new database.key, and start your service");
        return ExitCode.OK;
    }

    private KeyDirectory protectFiles(Path directory, Console console) throws IOException {
        KeyDirectory keys = vault.keys(directory);
        keys.protect();
        console.line("the wrapping keys in %s are encrypted".formatted(directory));
        return keys;
    }

    private void protectService(ServicePart service, Console console) throws IOException {
        Optional<URI> running = new SettingsFile(settings, Settings.parseFile(settings))
                .management()
                .filter(ProtectKeysCommand::isListening);
        if (running.isPresent()) {
            throw CommandFailure.no(
                    "the service is running at %s; stop all its replicas first".formatted(running.get()));
        }
        KeyDirectory keys = protectFiles(service.keys(), console);
        Database.encryptKeys(service.store(), new KeyCipher(new DatabaseKeyFile(keys).read()));
        console.line("the keys in the database are encrypted");
        if (service.store().postgres().isPresent()) {
            console.note("warning: PostgreSQL's files still contain the old values. As the schema's owner, run:"
                    + " VACUUM (FULL, ANALYZE) %1$s.section_keys, %1$s.index_keys, %1$s.restricted_keys"
                            .formatted(service.store().postgres().get().schema()));
        }
    }

    private static boolean isListening(URI address) {
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(address.getHost(), address.getPort()), CONNECT_TIMEOUT_MILLIS);
            return true;
        } catch (IOException stopped) {
            return false;
        }
    }
}
