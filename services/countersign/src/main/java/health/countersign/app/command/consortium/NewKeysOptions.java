package health.countersign.app.command.consortium;

import health.countersign.app.command.option.VaultOption;
import health.countersign.app.console.CommandFailure;
import health.countersign.app.consortium.ConsortiumDirectoryLayout;
import health.countersign.app.consortium.MemberContactResolver;
import health.countersign.consortium.amendment.AmendmentBuilder;
import health.countersign.consortium.amendment.ConsortiumHistory;
import health.countersign.consortium.founding.MemberFile;
import health.countersign.domain.Organization;
import health.countersign.domain.OrganizationId;
import java.io.IOException;
import java.nio.file.Path;
import picocli.CommandLine.Option;

/** The options of {@code consortium amend} that rotate the organization's own keys. */
final class NewKeysOptions {
    @Option(
            names = "--new-keys",
            description = "Rotate all your keys. The new keys are stored next to the old ones and become valid"
                    + " when the amendment takes effect.")
    private boolean replace;

    @Option(
            names = "--lost-keys",
            description = "Rotate all your keys when your old recovery key is lost."
                    + " All other members must then sign the amendment.")
    private boolean lost;

    @Option(
            names = "--address",
            paramLabel = "URL",
            description = "When rotating keys: the address at which other members reach your service. Default:"
                    + " the current address.")
    private String address;

    boolean isRequested() {
        if (address != null && !replace && !lost) {
            throw CommandFailure.usage("--address requires --new-keys or --lost-keys");
        }
        return replace || lost;
    }

    /**
     * Generates fresh keys for the organization and adds them to a draft amendment of the consortium document. Keys
     * that were generated for earlier drafts stay on disk, so that those drafts can still be signed.
     */
    void addTo(
            AmendmentBuilder builder,
            ConsortiumHistory history,
            ConsortiumDirectoryLayout files,
            OrganizationId self,
            RecoveryKeyDirectoryOption offline,
            VaultOption vault)
            throws IOException {
        builder.requireFirstAmendment();
        builder.member(self);
        Path recovery = offline.directory(files, self);
        if (!lost
                && offline.keys(files, self).keyFor(history.latest().document()).isEmpty()) {
            throw CommandFailure.usage(
                    "the recovery key of %s is not in %s; specify its directory with --offline, or use "
                                    .formatted(self, recovery)
                            + "--lost-keys if it is lost");
        }
        MemberContactResolver contacts = new MemberContactResolver(files, self, history);
        String service = address == null
                ? contacts.address(self)
                : MemberFile.parseAddress(address).toString();
        Organization.Keys keys = vault.keys(files.keys(self)).rotate(recovery);
        builder.rotateKeys(keys, contacts.rotateTokenKey(service));
    }
}
