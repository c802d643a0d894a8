package health.countersign.app.command.option;

import health.countersign.app.console.Console;
import health.countersign.app.console.SuggestedCommandLine;
import health.countersign.app.consortium.ConsortiumSettingsWriter;
import health.countersign.app.consortium.OrganizationSettingsWriter;
import health.countersign.consortium.keys.KeyDirectory;
import health.countersign.consortium.vault.TransitClient;
import health.countersign.consortium.vault.VaultSettings;
import health.countersign.ledger.Ed25519;
import health.countersign.platform.client.NetworkSettings;
import health.countersign.platform.settings.Settings;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Option;

/** The {@code --vault} option, which names the organization's key service. {@link ConsoleCommand} closes it. */
public final class VaultOption {
    private static final String SERVICE_TOKEN_FILE = "vault.token";

    private record VaultPart(VaultSettings vault, NetworkSettings network) {}

    @Option(
            names = "--vault",
            paramLabel = "FILE",
            description = "Settings file whose section 'vault' names your key service (Vault or OpenBao) and the"
                    + " operator's token.")
    private Path file;

    private Optional<TransitClient> client = Optional.empty();

    public boolean isGiven() {
        return file != null;
    }

    /** Returns the client of the key service, if the option is given. */
    public Optional<TransitClient> client() {
        if (isGiven() && client.isEmpty()) {
            VaultPart settings = Settings.loadPart(VaultPart.class, file);
            settings.network().install();
            client = Optional.of(TransitClient.forCommand(settings.vault()));
        }
        return client;
    }

    /** Opens a key directory, with the key service if the option is given. */
    public KeyDirectory keys(Path directory) {
        return new KeyDirectory(directory, Ed25519.preferred(), client());
    }

    /** Appends the option, if the user gave it, to a command line that is suggested to the user. */
    public SuggestedCommandLine appendTo(SuggestedCommandLine command) {
        return isGiven() ? command.and("--vault", file) : command;
    }

    /** Adds the key service to newly written settings of a service, which must not get the operator's token. */
    public void addToSettings(ConsortiumSettingsWriter folder, Console console) throws IOException {
        if (!isGiven()) {
            return;
        }
        VaultPart settings = Settings.loadPart(VaultPart.class, file);
        Map<String, Object> vault = new LinkedHashMap<>();
        vault.put("url", settings.vault().url().toString());
        vault.put("mount", settings.vault().mount());
        settings.vault().namespace().ifPresent(namespace -> vault.put("namespace", namespace));
        vault.put("token-file", SERVICE_TOKEN_FILE);
        vault.put("timeout", settings.vault().timeout().toMillis() + "ms");
        for (OrganizationSettingsWriter organization : folder.organizations()) {
            organization.appendToService(Map.of("vault", vault));
            console.line("before you start the service, write its token for the key service to "
                    + organization.folder().resolve(SERVICE_TOKEN_FILE));
        }
    }

    void close() {
        client.ifPresent(TransitClient::close);
        client = Optional.empty();
    }
}
