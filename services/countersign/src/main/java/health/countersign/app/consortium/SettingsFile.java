package health.countersign.app.consortium;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import health.countersign.app.console.CommandFailure;
import health.countersign.app.run.RunnableProgram;
import health.countersign.domain.OrganizationId;
import health.countersign.platform.operations.ManagementSettings;
import health.countersign.platform.settings.Settings;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** A program's settings file in an organization's folder, including any edits by the operator. */
public record SettingsFile(Path file, JsonNode tree) {
    private static final YAMLMapper YAML = new YAMLMapper();

    /** Reads the settings files of one organization. */
    public static List<SettingsFile> of(ConsortiumDirectoryLayout files, OrganizationId organization) {
        return readFolder(files.organization(organization));
    }

    /** Reads the settings files of all organizations in the directory. */
    static List<SettingsFile> all(ConsortiumDirectoryLayout files) throws IOException {
        List<SettingsFile> all = new ArrayList<>();
        try (Stream<Path> folders = Files.list(files.organizations())) {
            for (Path folder : folders.sorted().toList()) {
                all.addAll(readFolder(folder));
            }
        }
        return all;
    }

    private static List<SettingsFile> readFolder(Path folder) {
        return Stream.of(RunnableProgram.values())
                // skip the HL7 v2 and X12 gateway, which uses neither Kafka nor the ledger
                .filter(program -> program != RunnableProgram.GATEWAY)
                .map(program -> folder.resolve(program + ".yaml"))
                .filter(Files::exists)
                .map(SettingsFile::read)
                .toList();
    }

    private static SettingsFile read(Path file) {
        try {
            return new SettingsFile(file, YAML.readTree(file.toFile()));
        } catch (IOException unreadable) {
            throw CommandFailure.usage("cannot read the settings file " + file + " as YAML", unreadable);
        }
    }

    /**
     * Returns the program's management address, assuming that it runs on this machine. Returns empty if it uses an
     * ephemeral port.
     */
    public Optional<URI> management() {
        JsonNode management = tree.path("management");
        ManagementSettings defaults = Settings.of(ManagementSettings.class, Map.of());
        String host = management.path("host").asText(defaults.host());
        int port = management.path("port").asInt(defaults.port());
        String target = Set.of("0.0.0.0", "::").contains(host) ? defaults.host() : host;
        return Optional.of(
                        URI.create("http://%s:%d".formatted(target.contains(":") ? "[" + target + "]" : target, port)))
                .filter(address -> port > 0);
    }

    /** Returns the address at which the program reaches another organization's service. */
    Optional<String> service(OrganizationId other) {
        return Optional.ofNullable(
                tree.at("/auth/outbound/services").path(other.value()).textValue());
    }
}
