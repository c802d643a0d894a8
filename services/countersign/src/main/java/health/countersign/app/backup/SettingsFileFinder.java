package health.countersign.app.backup;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.app.consortium.ConsortiumDirectoryLayout;
import health.countersign.gateway.http.GatewayAddressFile;
import health.countersign.gateway.journal.JournalBackup;
import health.countersign.gateway.journal.JournalSettings;
import health.countersign.store.engine.AttachmentLocationSettings;
import health.countersign.store.engine.ReadModelDatabaseSettings;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.commons.io.function.IOConsumer;

/**
 * Finds the files that an organization's programs need to start. These are all files of the folder that are not data of
 * a program, and the files elsewhere that the settings refer to. A list of known names would miss the next new file.
 */
final class SettingsFileFinder {

    /** The subfolder under which a backup stores the files from outside the folder, by their absolute paths. */
    static final String OUTSIDE = "outside/";

    /** The subfolder under which a backup stores the files of the consortium directory around the folder. */
    static final String CONSORTIUM_DIRECTORY = "consortium-directory/";

    private static final Pattern JDBC_FILE = Pattern.compile("[?&]ssl(?:rootcert|cert|key)=([^&]+)");

    private final OrganizationFolder folder;
    private final Set<Path> skippedDirectories = new HashSet<>();

    /** Data files. A file whose name continues one of these names, such as {@code view.db-wal}, is data too. */
    private final Set<Path> skippedFiles = new HashSet<>();

    private final Map<String, Path> found = new TreeMap<>();

    private SettingsFileFinder(OrganizationFolder folder) {
        this.folder = folder;
    }

    /**
     * Returns the files by their names in the backup.
     *
     * @param backups the directory that receives the backups, which may be inside the folder
     */
    static Map<String, Path> find(OrganizationFolder folder, Path backups, Consumer<String> warnings)
            throws IOException {
        SettingsFileFinder finder = new SettingsFileFinder(folder);
        finder.skipDirectory(backups);
        finder.skipProgramData();
        finder.walk(folder.directory());
        for (JsonNode tree : folder.settings()) {
            finder.addReferenced(tree);
            IOConsumer.forEach(finder.path(tree.path("keys")).stream(), finder::addKeyDirectory);
        }
        ConsortiumDirectoryLayout.around(folder.directory())
                .filter(layout -> Files.exists(layout.consortium()))
                .ifPresent(layout -> finder.addConsortiumFiles(layout, warnings));
        return finder.found;
    }

    /** Adds the files that commands with {@code --dir} need. The programs' user may not be allowed to read them. */
    private void addConsortiumFiles(ConsortiumDirectoryLayout layout, Consumer<String> warnings) {
        for (Path file : layout.filesToBackUp(folder.directory())) {
            if (Files.isReadable(file)) {
                found.put(CONSORTIUM_DIRECTORY + entryName(layout.directory(), file), file);
            } else if (!Files.notExists(file)) {
                warnings.accept(
                        "left out %s, because this user may not read it. Back it up separately".formatted(file));
            }
        }
    }

    private static String entryName(Path base, Path file) {
        return base.relativize(file).toString().replace(file.getFileSystem().getSeparator(), "/");
    }

    private void skipProgramData() throws IOException {
        if (folder.has(BackupPart.SERVICE)) {
            ReadModelDatabaseSettings store = folder.store();
            IOConsumer.forEach(
                    store.sqlite().stream().flatMap(files -> Stream.of(files.file(), files.auditLogFile())),
                    this::skipFile);
            IOConsumer.forEach(
                    store.effectiveAttachments().flatMap(AttachmentLocationSettings::directory).stream(),
                    this::skipDirectory);
        }
        if (folder.has(BackupPart.GATEWAY)) {
            JournalSettings journal = folder.journal();
            skipFile(JournalBackup.file(journal));
            skipFile(new GatewayAddressFile(journal.directory()).file());
        }
        if (folder.has(BackupPart.NOTIFICATION)) {
            Path auditLog = folder.notificationAuditLog();
            skipFile(auditLog);
            // Both files mirror Kafka. An old copy could bring back a deleted webhook.
            skipFile(auditLog.resolveSibling("position-of-streams"));
            skipFile(auditLog.resolveSibling("webhook-subscriptions"));
        }
        IOConsumer.forEach(folder.vaultTokenFiles(), this::skipFile);
        for (JsonNode tree : folder.settings()) {
            IOConsumer.forEach(
                    Stream.of("/streams/directory", "/x12/folder").flatMap(key -> path(tree.at(key)).stream()),
                    this::skipDirectory);
        }
    }

    private void skipDirectory(Path directory) throws IOException {
        if (Files.exists(directory)) {
            skippedDirectories.add(directory.toRealPath());
        }
    }

    private void skipFile(Path file) throws IOException {
        if (Files.exists(file.toAbsolutePath().getParent())) {
            skippedFiles.add(inRealDirectory(file));
        }
    }

    private static Path inRealDirectory(Path file) throws IOException {
        return file.toAbsolutePath().getParent().toRealPath().resolve(file.getFileName());
    }

    private void walk(Path directory) throws IOException {
        try (DirectoryStream<Path> children = Files.newDirectoryStream(directory)) {
            for (Path child : children) {
                if (Files.isRegularFile(child)) {
                    add(child);
                } else if (Files.isDirectory(child) && !isSkipped(child)) {
                    walk(child);
                }
            }
        }
    }

    /** Kubernetes keeps a volume's files in directories such as {@code ..data}, and links to them from the top. */
    private boolean isSkipped(Path directory) throws IOException {
        String name = directory.getFileName().toString();
        Path real = directory.toRealPath();
        boolean loop = directory.getParent().toRealPath().startsWith(real);
        return name.startsWith("..") || name.equals("lost+found") || loop || skippedDirectories.contains(real);
    }

    private void addKeyDirectory(Path keys) throws IOException {
        if (!Files.isDirectory(keys)) {
            throw new IOException("the key directory " + keys + " does not exist or is not accessible");
        }
        walk(keys);
    }

    private void addReferenced(JsonNode node) throws IOException {
        for (JsonNode child : node) {
            addReferenced(child);
        }
        List<Path> files = Stream.concat(
                        path(node).stream(),
                        JDBC_FILE.matcher(node.asText()).results().flatMap(match -> path(match.group(1)).stream()))
                .filter(file -> !file.startsWith(folder.directory()) && Files.isRegularFile(file))
                .toList();
        for (Path file : files) {
            // A rotated token key is stored next to the original, under a name such as tokens.key.next.
            try (Stream<Path> siblings = Files.list(file.getParent())) {
                IOConsumer.forEach(
                        siblings.filter(each -> continues(each, file) && Files.isRegularFile(each)), this::add);
            }
        }
    }

    private Optional<Path> path(JsonNode value) {
        return value.isTextual() ? path(value.textValue()) : Optional.empty();
    }

    private Optional<Path> path(String value) {
        try {
            return Optional.of(folder.directory().resolve(value).normalize());
        } catch (InvalidPathException notAPath) {
            return Optional.empty();
        }
    }

    private void add(Path file) throws IOException {
        Path real = inRealDirectory(file);
        if (skippedFiles.stream().noneMatch(data -> continues(real, data) && !isKeyOrSettings(real))) {
            boolean inside = file.startsWith(folder.directory());
            String name = entryName(inside ? folder.directory() : file.getRoot(), file);
            found.put(inside ? name : OUTSIDE + name, file);
        }
    }

    private static boolean continues(Path file, Path base) {
        String name = file.toString();
        return file.equals(base) || name.startsWith(base + "-") || name.startsWith(base + ".");
    }

    /** A database could be named {@code medical}, and must then not hide {@code medical.yaml}. */
    private static boolean isKeyOrSettings(Path file) {
        return Stream.of(".yaml", ".yml", ".json", ".key", ".pem").anyMatch(file.toString()::endsWith);
    }
}
