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

/** The settings of a program in an organization's folder, as their operator has left them. */
public record SettingsFile(Path file, JsonNode tree) {
    private static final YAMLMapper YAML = new YAMLMapper();

    /** Those of one organization. */
    public static List<SettingsFile> of(ConsortiumFiles files, OrganizationId organization) {
        return in(files.organization(organization));
    }

    /** Those of all organizations of the directory. */
    static List<SettingsFile> all(ConsortiumFiles files) throws IOException {
        List<SettingsFile> all = new ArrayList<>();
        try (Stream<Path> folders = Files.list(files.organizations())) {
            for (Path folder : folders.sorted().toList()) {
                all.addAll(in(folder));
            }
        }
        return all;
    }

    private static List<SettingsFile> in(Path folder) {
        return Stream.of(RunnableProgram.values())
                .filter(program -> program != RunnableProgram.GATEWAY) // it takes no part in the consortium
                .map(program -> folder.resolve(program + ".yaml"))
                .filter(Files::exists)
                .map(SettingsFile::read)
                .toList();
    }

    private static SettingsFile read(Path file) {
        try {
            return new SettingsFile(file, YAML.readTree(file.toFile()));
        } catch (IOException unreadable) {
            throw CommandFailure.usage(file + " cannot be read as YAML", unreadable);
        }
    }

    /** Where the program serves its operator, if it runs on this machine; nothing if it takes any free port. */
    public Optional<URI> management() {
        JsonNode management = tree.path("management");
        ManagementSettings usual = Settings.of(ManagementSettings.class, Map.of());
        String host = management.path("host").asText(usual.host());
        int port = management.path("port").asInt(usual.port());
        String reached = Set.of("0.0.0.0", "::").contains(host) ? usual.host() : host;
        return Optional.of(URI.create(
                        "http://%s:%d".formatted(reached.contains(":") ? "[" + reached + "]" : reached, port)))
                .filter(address -> port > 0);
    }

    /** Where the program finds the service of another organization. */
    Optional<String> service(OrganizationId other) {
        return Optional.ofNullable(
                tree.at("/auth/outbound/services").path(other.value()).textValue());
    }
}
