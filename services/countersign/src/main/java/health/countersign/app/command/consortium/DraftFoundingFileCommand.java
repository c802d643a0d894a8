package health.countersign.app.command.consortium;

import health.countersign.app.console.CommandFailure;
import health.countersign.app.console.Console;
import health.countersign.app.console.ExitCode;
import health.countersign.consortium.founding.AgreementFileReader;
import health.countersign.consortium.founding.AgreementFormatter;
import health.countersign.consortium.founding.FoundingDraftFile;
import health.countersign.consortium.founding.LedgerNetwork;
import health.countersign.consortium.founding.MemberFile;
import health.countersign.consortium.keys.FoundingTerms;
import health.countersign.consortium.keys.PlannedFoundingMember;
import health.countersign.domain.BlockchainTrustAnchor;
import health.countersign.ledger.Ed25519;
import health.countersign.platform.operations.WallClock;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * {@code countersign consortium draft}: combines the details and public keys of all founding organizations into one
 * founding file. Every founding organization must then sign that file.
 */
@Command(
        name = "draft",
        description = {
            "Combines the member files of all founders into a founding file.",
            "Every founder must then review and sign the founding file. This command needs no key.",
            "The ledger nodes in the member files form the consortium's ledger. Without such nodes or --chain, the"
                    + " consortium uses the embedded ledger, which is only for trials."
        },
        footer = {
            "  countersign consortium draft --id valley *.member.json",
            "  countersign consortium draft --consortium agreement.json *.member.json"
        },
        exitCodeList = {"0:Success.", "2:Invalid usage, member file or agreement.", "3:Cannot write files."})
final class DraftFoundingFileCommand extends ConsortiumWriteCommandBase {
    private static final String EMBEDDED = "embedded";

    @Parameters(paramLabel = "FILE", arity = "1..*", description = "Member file of each founder.")
    private List<Path> files;

    @Option(names = "--id", paramLabel = "ID", description = "ID of the new consortium, if it uses the default terms.")
    private String id;

    @Option(
            names = "--consortium",
            paramLabel = "FILE",
            description = "File with a custom agreement, to use instead of --id and the default terms.")
    private Path agreement;

    @Mixin
    private LanesOption lanes;

    @Mixin
    private LedgerChainOption chainOption;

    @Option(names = "--out", paramLabel = "FILE", description = "File to write (default: ${DEFAULT-VALUE}).")
    private Path out = Path.of("founding.json");

    @Override
    int execute(Console console) throws IOException {
        if ((id == null) == (agreement == null)) {
            throw CommandFailure.usage(
                    "specify either --id to use the default terms, or --consortium with a custom agreement");
        }
        Ed25519 ed25519 = Ed25519.preferred();
        List<MemberFile> members =
                files.stream().map(file -> MemberFile.read(file, ed25519)).toList();
        FoundingDraftFile draft =
                FoundingDraftFile.hasLedgerNodes(members) ? withNewNetwork(members) : withoutOwnNodes(members);
        draft.write(out, ed25519);
        AgreementFormatter.format(draft).forEach(console::line);
        warnIfTrial(console, draft);
        console.line("next: send %s to every founder, who must run 'consortium sign'".formatted(out));
        return ExitCode.OK;
    }

    private FoundingDraftFile withNewNetwork(List<MemberFile> members) {
        if (chainOption.read().isPresent()) {
            throw CommandFailure.usage("--chain names an existing ledger, but the member files describe the nodes of a"
                    + " new one; omit --chain, or prepare the member files without --ledger-node");
        }
        FoundingTerms terms = terms(members, LedgerNetwork::newChainId);
        if (terms.ledger().equals(EMBEDDED)) {
            throw CommandFailure.usage(("%s names the embedded ledger, but the member files describe ledger nodes; set"
                            + " its field 'ledger' to a name for the new chain, such as %s")
                    .formatted(agreement, LedgerNetwork.newChainId(terms.id())));
        }
        return FoundingDraftFile.withNewNetwork(
                terms, members, WallClock.system().instant());
    }

    private FoundingDraftFile withoutOwnNodes(List<MemberFile> members) {
        Optional<BlockchainTrustAnchor> chain = chainOption.read();
        String ledger = chain.map(BlockchainTrustAnchor::chain).orElse(EMBEDDED);
        return FoundingDraftFile.of(terms(members, consortium -> ledger), members, chain);
    }

    /**
     * Returns the custom or the default terms.
     *
     * @param ledgerName maps the consortium's id to the default name of the ledger
     */
    private FoundingTerms terms(List<MemberFile> members, UnaryOperator<String> ledgerName) {
        List<PlannedFoundingMember> founders =
                members.stream().map(MemberFile::founder).toList();
        return lanes.terms(
                agreement,
                file -> AgreementFileReader.read(file, founders, ledgerName),
                () -> FoundingTerms.withDefaults(id, founders, ledgerName.apply(id)));
    }

    /** Warns on standard error if a draft names no Tendermint chain. */
    static void warnIfTrial(Console console, FoundingDraftFile file) {
        if (file.draft().chain().isEmpty()) {
            console.note("warning: this draft names no ledger nodes, so it is only for trials. The embedded ledger is"
                    + " a single process without replicas, and packs cannot prove its commits. For production, run"
                    + " 'consortium prepare' again with --ledger-node, and create a new draft");
        }
    }
}
