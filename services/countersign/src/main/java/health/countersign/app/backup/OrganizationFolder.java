package health.countersign.app.backup;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.app.console.CommandFailure;
import health.countersign.app.consortium.ConsortiumDirectoryLayout;
import health.countersign.consortium.keys.DatabaseKeyFile;
import health.countersign.consortium.keys.KeyDirectory;
import health.countersign.consortium.vault.TransitClient;
import health.countersign.consortium.vault.VaultSettings;
import health.countersign.domain.MalformedException;
import health.countersign.gateway.journal.JournalSettings;
import health.countersign.ledger.Ed25519;
import health.countersign.notification.NotificationSettings;
import health.countersign.platform.client.NetworkSettings;
import health.countersign.platform.settings.Settings;
import health.countersign.store.engine.AttachmentLocationSettings;
import health.countersign.store.engine.KeyCipher;
import health.countersign.store.engine.ReadModelDatabaseSettings;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** A folder with the settings files of an organization's programs. A file's keys show which program it configures. */
public final class OrganizationFolder {

    private record ServicePart(ReadModelDatabaseSettings store) {}

    private record KeysPart(Optional<Path> keys, Optional<VaultSettings> vault) {}

    private record NetworkPart(NetworkSettings network) {}

    private record GatewayPart(JournalSettings journal) {}

    private record NotificationPart(Path consortium, NotificationSettings.StreamSettings stream) {}

    private final Path directory;
    private final Map<Path, JsonNode> settingsFiles;

    private OrganizationFolder(Path directory, Map<Path, JsonNode> settingsFiles) {
        this.directory = directory;
        this.settingsFiles = settingsFiles;
    }

    /**
     * Returns the folders to back up. For a consortium directory, these are the folders of its organizations, unless
     * the directory itself has settings for the requested parts. Any other directory is returned unchanged.
     *
     * @param only the requested parts; if empty, those of all programs
     */
    public static List<Path> select(Path directory, Set<BackupPart> only) throws IOException {
        ConsortiumDirectoryLayout layout = new ConsortiumDirectoryLayout(directory);
        if (!Files.exists(layout.consortium()) || !Files.isDirectory(layout.organizations())) {
            return List.of(directory);
        }
        Set<BackupPart> requested = only.isEmpty() ? EnumSet.complementOf(EnumSet.of(BackupPart.SETTINGS)) : only;
        boolean hasSettings = readSettings(directory).values().stream()
                .anyMatch(tree -> requested.stream().anyMatch(part -> configures(tree, part)));
        List<Path> folders = new ArrayList<>(subfolders(layout.organizations()));
        if (hasSettings || folders.isEmpty()) {
            return List.of(directory);
        }
        if (Files.isDirectory(layout.sites()) && requested.contains(BackupPart.GATEWAY)) {
            folders.addAll(subfolders(layout.sites()));
        }
        return List.copyOf(folders);
    }

    private static List<Path> subfolders(Path directory) throws IOException {
        try (Stream<Path> children = Files.list(directory)) {
            return children.filter(Files::isDirectory).sorted().toList();
        }
    }

    /** Reads the folder's settings files. Fails with a usage error if it has none. */
    static OrganizationFolder read(Path directory) throws IOException {
        if (!Files.isDirectory(directory)) {
            throw CommandFailure.usage(directory + " is not a folder; name the folder that has the settings files");
        }
        Path absolute = directory.toAbsolutePath().normalize();
        Map<Path, JsonNode> files = readSettings(absolute);
        if (files.isEmpty()) {
            throw CommandFailure.usage(directory + " has no settings file (*.yaml); name an organization's own folder."
                    + " If an earlier release of 'countersign up' created the folder, start it once with this release");
        }
        return new OrganizationFolder(absolute, files);
    }

    /** Reads the YAML files, and the {@link DataLocationFile} of each program that none of them configures. */
    private static Map<Path, JsonNode> readSettings(Path directory) throws IOException {
        Map<Path, JsonNode> files = new TreeMap<>();
        try (DirectoryStream<Path> yaml = Files.newDirectoryStream(directory, "*.{yaml,yml}")) {
            yaml.forEach(file -> files.put(file, Settings.parseFile(file)));
        }
        for (BackupPart part : BackupPart.values()) {
            Path locations = new DataLocationFile(directory, part).path();
            if (Files.exists(locations) && files.values().stream().noneMatch(tree -> configures(tree, part))) {
                files.put(locations, Settings.parseFile(locations));
            }
        }
        return files;
    }

    Path directory() {
        return directory;
    }

    List<JsonNode> settings() {
        return List.copyOf(settingsFiles.values());
    }

    /** Returns the files with a token for the key service. With one, anyone who can open a backup could sign. */
    List<Path> vaultTokenFiles() {
        return settings().stream()
                .flatMap(tree -> Stream.of(tree.at("/vault/token-file"), tree.at("/vault/kubernetes/jwt-file")))
                .filter(JsonNode::isTextual)
                .map(name -> directory.resolve(name.textValue()).normalize())
                .distinct()
                .toList();
    }

    /** Returns the organization that the settings name, or an empty string. */
    String organization() {
        return settings().stream()
                .map(tree -> tree.path("organization").asText())
                .filter(id -> !id.isEmpty())
                .findFirst()
                .orElse("");
    }

    boolean has(BackupPart part) {
        return part == BackupPart.SETTINGS || settings().stream().anyMatch(tree -> configures(tree, part));
    }

    ReadModelDatabaseSettings store() {
        return load(BackupPart.SERVICE, ServicePart.class).store();
    }

    /** Makes this process use the service's certificate authorities and proxy, if the service stores files in S3. */
    void installNetworkSettings() {
        if (store().effectiveAttachments()
                .flatMap(AttachmentLocationSettings::s3)
                .isPresent()) {
            load(BackupPart.SERVICE, NetworkPart.class).network().install();
        }
    }

    /** Returns the cipher of the keys in the service's database. Asks the key service, if there is a data key. */
    KeyCipher keyCipher() throws IOException {
        KeysPart part = load(BackupPart.SERVICE, KeysPart.class);
        if (part.keys().isEmpty() || part.vault().isEmpty()) {
            return KeyCipher.NONE;
        }
        load(BackupPart.SERVICE, NetworkPart.class).network().install();
        try (TransitClient transit = TransitClient.forCommand(part.vault().get())) {
            KeyDirectory keys = new KeyDirectory(part.keys().get(), Ed25519.preferred(), Optional.of(transit));
            return new KeyCipher(new DatabaseKeyFile(keys).read());
        } catch (MalformedException unusable) {
            throw CommandFailure.usage(unusable.getMessage(), unusable);
        }
    }

    JournalSettings journal() {
        return load(BackupPart.GATEWAY, GatewayPart.class).journal();
    }

    Path notificationAuditLog() {
        NotificationPart part = load(BackupPart.NOTIFICATION, NotificationPart.class);
        return part.stream().reads().orElseGet(() -> part.consortium().resolveSibling("reads-of-streams.jsonl"));
    }

    /** Loads a program's settings. Replicas can have several settings files, which must then name the same data. */
    private <S extends Record> S load(BackupPart part, Class<S> type) {
        List<Path> files = settingsFiles.keySet().stream()
                .filter(file -> configures(settingsFiles.get(file), part))
                .toList();
        if (files.isEmpty()) {
            throw CommandFailure.usage("%s has no settings file for the %s".formatted(directory, part));
        }
        if (files.stream()
                        .map(file -> dataLocation(settingsFiles.get(file), part))
                        .distinct()
                        .count()
                > 1) {
            throw CommandFailure.usage(
                    "the settings files %s name different data for the %s; keep them in separate folders"
                            .formatted(files, part));
        }
        return Settings.loadPart(type, files.get(0));
    }

    private static boolean configures(JsonNode tree, BackupPart part) {
        return part == BackupPart.NOTIFICATION
                ? Stream.of("cursor-key", "cursor-key-file", "stream", "webhooks")
                        .anyMatch(tree::has)
                : !dataLocation(tree, part).isMissingNode();
    }

    private static JsonNode dataLocation(JsonNode tree, BackupPart part) {
        return tree.at(
                switch (part) {
                    case SETTINGS -> "";
                    case SERVICE -> "/store";
                    case GATEWAY -> "/journal";
                    case NOTIFICATION -> "/stream/reads";
                });
    }
}
