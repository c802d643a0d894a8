package health.countersign.app.command;

import health.countersign.app.command.option.ConsortiumApiClient;
import health.countersign.app.command.option.ConsortiumStatusFormatter;
import health.countersign.app.command.option.ServiceCommand;
import health.countersign.app.command.option.VaultOption;
import health.countersign.app.console.CommandFailure;
import health.countersign.app.console.Console;
import health.countersign.app.console.ExitCode;
import health.countersign.app.console.SuggestedCommandLine;
import health.countersign.consortium.keys.KeyDirectory;
import health.countersign.domain.Epoch;
import health.countersign.domain.MalformedException;
import health.countersign.domain.PublicKey;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * {@code countersign keys destroy-replaced}: destroys an organization's old private decryption keys after a key
 * rotation. Until they are destroyed, the old keys can still decrypt the copies of erased data that remain in Kafka.
 */
@Command(
        name = "destroy-replaced",
        description = {
            "Destroys your old decryption keys (wrapping keys) after a key rotation.",
            "The old keys can still decrypt erased patient data that remains in Kafka. The command asks"
                    + " your service which keys are current. It does not destroy current keys, or new keys that"
                    + " are still waiting for the other members' approval."
                    + " Without --yes, it only shows what would be lost.",
            "If a key service protects the old keys, --vault is required, and their transit keys are deleted too."
        },
        footer = {
            "  countersign keys destroy-replaced --dir data",
            "  countersign keys destroy-replaced --dir data --yes"
        },
        exitCodeList = {
            "0:No replaced wrapping keys remain.",
            "1:Nothing was destroyed: the old keys are still needed, or --yes is missing.",
            "2:Invalid usage, or the key directory does not contain the organization's current keys.",
            "3:Cannot reach the service, use the key service or modify the key files."
        })
final class DestroyReplacedKeysCommand extends ServiceCommand {
    @Option(names = "--yes", description = "Destroy the replaced keys. This cannot be undone.")
    private boolean yes;

    @Mixin
    private VaultOption vault;

    @Override
    protected int run(Console console) {
        Path directory = caller.directory().files().keys(caller.organization());
        try {
            return destroy(directory, console);
        } catch (IOException failed) {
            throw CommandFailure.unreachable(
                    "cannot read or modify the keys in %s: %s".formatted(directory, failed), failed);
        } catch (MalformedException unusable) {
            throw CommandFailure.usage(unusable.getMessage(), unusable);
        }
    }

    private int destroy(Path directory, Console console) throws IOException {
        ConsortiumApiClient service = new ConsortiumApiClient(caller);
        Epoch latest = service.history().latest();
        KeyDirectory keys = vault.keys(directory);
        List<PublicKey> replaced = findReplaced(latest, keys.wrappingKeys(), directory);
        if (replaced.isEmpty()) {
            console.line("no replaced wrapping keys found in " + directory);
            return ExitCode.OK;
        }
        requireUnneeded(service.status().json(), latest);
        String description = "%s in %s"
                .formatted(ConsortiumStatusFormatter.count(replaced.size(), "replaced wrapping key"), directory);
        console.line("Without the %s, %s can no longer read old proposals in Kafka."
                .formatted(description, caller.organization()));
        console.line("If your organization later loses its database, it must get each section's key from"
                + " another organization that can read that section. If all those organizations also lose"
                + " their databases, the section is lost. The escrow copies of your earlier restricted entries"
                + " also become unusable. Back up your database.");
        if (!yes) {
            console.line("nothing was destroyed yet; to destroy the keys, run:");
            console.line("  "
                    + vault.appendTo(caller.appendTo(SuggestedCommandLine.of("keys", "destroy-replaced", "--yes"))));
            return ExitCode.NO;
        }
        keys.destroyWrappingKeys(replaced);
        console.line("destroyed " + description);
        console.line("next: replace all copies of wrapping.key and later.key with the updated files, and"
                + " restart your service");
        return ExitCode.OK;
    }

    /**
     * Returns the keys in {@code localKeys} that key rotation has replaced. A key counts as replaced if an earlier
     * version of the consortium document lists it for this organization, but the latest version does not. A key that no
     * version has ever listed is not returned: it protects no data yet, and a future version might start using it.
     */
    private List<PublicKey> findReplaced(Epoch latest, List<PublicKey> localKeys, Path directory) {
        PublicKey current = wrappingKey(latest)
                .filter(localKeys::contains)
                .orElseThrow(
                        () -> CommandFailure.usage("the directory %s does not contain the current member keys of %s"
                                .formatted(directory, caller.organization())));
        return latest.all().stream()
                .flatMap(epoch -> wrappingKey(epoch).stream())
                .filter(key -> !key.equals(current) && localKeys.contains(key))
                .distinct()
                .toList();
    }

    private Optional<PublicKey> wrappingKey(Epoch epoch) {
        return epoch.document()
                .organization(caller.organization())
                .map(member -> member.keys().wrapping());
    }

    private void requireUnneeded(JsonObject status, Epoch latest) {
        String self = caller.organization().value();
        if (!self.equals(status.getString("organization"))) {
            throw CommandFailure.usage("the service at %s does not belong to %s".formatted(caller.service(), self));
        }
        if (ConsortiumStatusFormatter.objects(status.getJsonArray("lanes")).stream()
                .anyMatch(lane -> lane.getLong("version") != latest.version())) {
            throw CommandFailure.no(
                    ("cannot destroy the old keys yet: they are needed until consortium version %d is in"
                                    + " effect on all lanes; try again later")
                            .formatted(latest.version()));
        }
        long since = ConsortiumStatusFormatter.objects(status.getJsonArray("members")).stream()
                .filter(member -> self.equals(member.getString("id")))
                .mapToLong(member -> member.getLong("keysSince", Long.MAX_VALUE))
                .findFirst()
                .orElse(Long.MAX_VALUE);
        if (ConsortiumStatusFormatter.objects(status.getJsonArray("waiting")).stream()
                .anyMatch(each -> each.getLong("since") <= since)) {
            throw CommandFailure.no("cannot destroy the old keys yet: changes that use them are still pending; run"
                    + " 'countersign status' to see them");
        }
    }
}
