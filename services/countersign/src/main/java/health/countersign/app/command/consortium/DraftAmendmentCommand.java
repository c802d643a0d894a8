package health.countersign.app.command.consortium;

import health.countersign.app.command.option.CallerOptions;
import health.countersign.app.command.option.ConsortiumApiClient;
import health.countersign.app.command.option.VaultOption;
import health.countersign.app.console.CommandFailure;
import health.countersign.app.console.Console;
import health.countersign.app.console.ExitCode;
import health.countersign.app.console.SuggestedCommandLine;
import health.countersign.app.consortium.ConsortiumDirectoryLayout;
import health.countersign.app.consortium.MemberContactResolver;
import health.countersign.consortium.amendment.AmendmentBuilder;
import health.countersign.consortium.amendment.AmendmentFile;
import health.countersign.consortium.amendment.AmendmentFormatter;
import health.countersign.consortium.amendment.ConsortiumHistory;
import health.countersign.consortium.amendment.SignedMemberDirectory;
import health.countersign.consortium.founding.MemberFile;
import health.countersign.consortium.keys.KeyRing;
import health.countersign.consortium.keys.OnlinePrivateKeys;
import health.countersign.domain.AgreedKafkaCluster;
import health.countersign.domain.Amendment;
import health.countersign.domain.Amendment.Contact;
import health.countersign.domain.Organization;
import health.countersign.domain.OrganizationId;
import health.countersign.ledger.Ed25519;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * {@code countersign consortium amend}: drafts an amendment to the consortium's membership, keys or policies. The
 * members then sign the draft.
 */
@Command(
        name = "amend",
        description = {
            "Drafts an amendment to the members, keys or terms, and shows its effect.",
            "Nothing changes until enough members have signed with 'consortium agree'. Without options,"
                    + " the amendment enables the protocol features of this release that the consortium lacks, and"
                    + " changes nothing else. A new consortium has all of them."
        },
        footer = {
            "  countersign consortium amend --dir data",
            "  countersign consortium amend --dir data --add hospice.member.json",
            "  countersign consortium amend --dir data --new-keys --offline /media/stick",
            "  countersign consortium amend --dir data --policy 'medical=all(role:medical)'",
            "  countersign consortium amend --dir data --partners ward=lab,desk,insurer"
        },
        exitCodeList = {
            "0:The amendment was drafted.",
            "1:The service rejected the request or returned amendments that failed verification.",
            "2:Invalid usage, or the requested amendment is invalid.",
            "3:Cannot reach the service, use the key service or write files."
        })
final class DraftAmendmentCommand extends ConsortiumWriteCommandBase {
    @Mixin
    private CallerOptions caller;

    @Option(
            names = "--add",
            paramLabel = "FILE",
            description = "Member file of an organization to add. May be repeated.")
    private List<Path> added = new ArrayList<>();

    @Option(
            names = "--remove",
            paramLabel = "ID",
            description = "Member to remove from the consortium. May be repeated.")
    private List<String> removed = new ArrayList<>();

    @Mixin
    private AmendmentPolicyOptions terms;

    @Option(
            names = "--chain",
            paramLabel = "FILE",
            description = "Tendermint genesis.json that lists the ledger nodes that sign blocks once this"
                    + " amendment takes effect. It has a new chain ID only if the ledger was rebuilt.")
    private Path chain;

    @Option(
            names = "--kafka-cluster",
            paramLabel = "ID",
            description = "ID of the Kafka cluster to which the consortium moves. Requires --kafka.")
    private String kafkaCluster;

    @Option(
            names = "--kafka",
            paramLabel = "HOST:PORT",
            split = ",",
            description = "Addresses of one or more brokers of that cluster.")
    private List<String> brokers = new ArrayList<>();

    @Mixin
    private NewKeysOptions newKeys;

    @Mixin
    private RecoveryKeyDirectoryOption offline;

    @Option(
            names = "--from",
            paramLabel = "URL",
            description = "Another member's service from which to fetch the earlier amendments, if your own"
                    + " service is not running.")
    private URI from;

    @Option(names = "--out", paramLabel = "FILE", description = "File to write. Default: amendment.json in --dir.")
    private Path out;

    @Mixin
    private VaultOption vault;

    @Override
    int execute(Console console) throws IOException {
        ConsortiumApiClient service = new ConsortiumApiClient(caller);
        ConsortiumHistory history = from == null ? service.history() : service.history(service.founded(), from);
        Path file = out == null ? files().amendment() : out;
        AmendmentFile.requireOverwritable(file, Ed25519.preferred());
        Amendment amendment = draft(history);
        AmendmentFile draft = new AmendmentFile(history, amendment, contactBundle(history, amendment));
        draft.write(file, Ed25519.preferred());
        new AmendmentFormatter(draft).changes().forEach(console::line);
        if (from == null) {
            service.describeStrandedCards(amendment).forEach(console::line);
        }
        console.line("Fingerprint of this amendment: " + draft.fingerprint());
        if (newKeys.isRequested()) {
            console.line(("the new service keys are in %s, and the new recovery key is in %s. Back up both"
                            + " directories, and copy the service keys to every replica of your service")
                    .formatted(files().keys(caller.organization()), offline.directory(files(), caller.organization())));
            describeCustodyChange(history, console);
        }
        String sign = kafkaCluster == null
                ? "next: sign the amendment, which also publishes it to the other members:"
                : "next: sign the amendment, and then send the file to the other members:";
        console.line(
                added.isEmpty()
                        ? sign
                        : ("next: send %s to the joining organization, which must run 'consortium"
                                        + " join' and send the file back. Then sign the returned file:")
                                .formatted(file));
        console.line("  "
                + offline.appendTo(caller.appendTo(SuggestedCommandLine.of("consortium", "agree", file)))
                        .and("--fingerprint", draft.fingerprint()));
        return ExitCode.OK;
    }

    private void describeCustodyChange(ConsortiumHistory history, Console console) throws IOException {
        Organization current =
                history.latest().document().organization(caller.organization()).orElseThrow();
        boolean wasInKeyService = vault.keys(files().keys(current.id())).signsInKeyService(current.keys());
        if (wasInKeyService && !vault.isGiven()) {
            console.note("warning: your current keys are in a key service, but the new keys are files that can be"
                    + " copied. To stay in the key service, draft the amendment again with --vault");
        } else if (!wasInKeyService && vault.isGiven()) {
            console.line("before you sign, every replica of your service must run with the settings under 'vault'");
        }
    }

    /** Builds the amendment. New keys are generated last, after all other input has been validated. */
    private Amendment draft(ConsortiumHistory history) throws IOException {
        AmendmentBuilder builder = new AmendmentBuilder(history.latest());
        removed.forEach(id -> builder.remove(new OrganizationId(id)));
        added.forEach(file -> builder.add(MemberFile.read(file, Ed25519.preferred())));
        terms.addTo(builder);
        if (chain != null) {
            builder.chain(LedgerChainOption.read(chain));
        }
        if ((kafkaCluster == null) != brokers.isEmpty()) {
            throw CommandFailure.usage("specify both --kafka-cluster and --kafka to move to another Kafka cluster");
        }
        if (kafkaCluster != null) {
            builder.moveTo(new AgreedKafkaCluster(kafkaCluster, brokers));
        }
        Amendment amendment = builder.build();
        if (newKeys.isRequested()) {
            newKeys.addTo(builder, history, files(), caller.organization(), offline, vault);
            return builder.build();
        }
        if (!amendment.equals(new AmendmentBuilder(history.latest()).build())) {
            return amendment;
        }
        builder.enableSupportedFeatures();
        Amendment enabling = builder.build();
        if (enabling.features().equals(history.latest().features())) {
            throw CommandFailure.usage(
                    "the amendment would change nothing; specify what to change, such as --add, --remove"
                            + " or --policy (see --help)");
        }
        return enabling;
    }

    private Optional<SignedMemberDirectory> contactBundle(ConsortiumHistory history, Amendment amendment)
            throws IOException {
        if (added.isEmpty()) {
            return Optional.empty();
        }
        OrganizationId self = caller.organization();
        MemberContactResolver contacts = new MemberContactResolver(files(), self, history);
        List<Contact> all = new ArrayList<>();
        for (OrganizationId member : history.latest().members()) {
            all.add(contacts.of(member));
        }
        KeyRing ring = vault.keys(files().keys(self)).ring();
        OnlinePrivateKeys keys = history.latest()
                .document()
                .organization(self)
                .flatMap(member -> ring.of(member.keys()))
                .orElseThrow(() -> CommandFailure.usage(
                        ("cannot add a member: this requires the current keys of an existing member, and %s does"
                                        + " not contain them")
                                .formatted(files().keys(self))));
        return Optional.of(SignedMemberDirectory.sign(amendment, self, all, keys.approval()));
    }

    private ConsortiumDirectoryLayout files() {
        return caller.directory().files();
    }
}
