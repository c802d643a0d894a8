package health.countersign.app.backup;

import health.countersign.app.console.CommandFailure;
import health.countersign.store.backup.RestoreConflictException;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apache.commons.io.IOUtils;

/**
 * Restores a verified backup. It prepares all parts before it publishes any, so a failure leaves nothing half restored.
 *
 * @param folder the organization's folder, whose settings determine where the data goes
 */
public record BackupRestorer(BackupArchive archive, Path folder, RestoreOptions options) {

    /**
     * Restores the chosen parts, and reports each step as a line of text.
     *
     * @throws RestoreConflictException if existing data is in the way
     */
    public void restore(Consumer<String> report) throws IOException {
        List<BackupPart> parts = chosenParts();
        Deque<PartRestore> restores = new ArrayDeque<>();
        Closeable undo = () -> IOUtils.close(restores.toArray(Closeable[]::new));
        try (undo) {
            for (BackupPart part : parts) {
                restores.push(begin(part));
                archive.read(part, restores.peek()::read);
            }
            List<Path> tokens = OrganizationFolder.read(folder).vaultTokenFiles();
            // The database is the most likely part to fail, so it is published first.
            for (PartRestore restore : restores) {
                restore.publish(report);
            }
            tokens.stream()
                    .filter(file -> !Files.exists(file))
                    .forEach(file -> report.accept(
                            "the key service's token is not in the backup; before the first start, write a token to "
                                    + file));
        }
    }

    private List<BackupPart> chosenParts() {
        BackupManifest manifest = archive.manifest();
        if (!options.only().stream().allMatch(manifest::contains)) {
            throw CommandFailure.usage(
                    "--only names a part that the backup lacks; it has " + String.join(", ", manifest.parts()));
        }
        List<BackupPart> parts = Stream.of(BackupPart.values())
                .filter(part -> options.only().isEmpty()
                        ? manifest.contains(part)
                        : options.only().contains(part))
                .toList();
        if (!parts.contains(BackupPart.SERVICE) && !options.erasedCopies().isEmpty()) {
            throw CommandFailure.usage("--erased-copy applies only when the service is restored");
        }
        if (!parts.contains(BackupPart.GATEWAY)
                && (options.outboundFrom().isPresent()
                        || !options.discardedMessages().isEmpty())) {
            throw CommandFailure.usage(
                    "--outbound-from and --discarded-message apply only when the gateway is restored");
        }
        return parts;
    }

    private PartRestore begin(BackupPart part) throws IOException {
        Instant time = archive.manifest().time();
        return switch (part) {
            case SETTINGS -> new SettingsRestore(folder);
            case SERVICE -> {
                OrganizationFolder settings = settings();
                settings.installNetworkSettings();
                yield new ServiceRestore(settings.store(), time, options.erasedCopies());
            }
            case GATEWAY -> new GatewayRestore(settings().journal(), time, options);
            case NOTIFICATION -> new NotificationRestore(settings().notificationAuditLog());
        };
    }

    private OrganizationFolder settings() throws IOException {
        OrganizationFolder settings = OrganizationFolder.read(folder);
        String expected = archive.manifest().organization();
        if (!expected.isEmpty()
                && !settings.organization().isEmpty()
                && !settings.organization().equals(expected)) {
            throw new RestoreConflictException("the backup belongs to %s, but the settings in %s belong to %s"
                    .formatted(expected, folder, settings.organization()));
        }
        return settings;
    }
}
