package health.countersign.app.command.consortium;

import health.countersign.app.command.option.VaultOption;
import health.countersign.app.console.Console;
import health.countersign.app.console.ExitCode;
import health.countersign.app.consortium.ConsortiumDirectoryLayout;
import health.countersign.app.consortium.ConsortiumSettingsWriter;
import health.countersign.consortium.founding.FounderDirectory;
import health.countersign.consortium.founding.MemberFile;
import health.countersign.consortium.keys.PlannedFoundingMember;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Role;
import health.countersign.ledger.Ed25519;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * {@code countersign consortium prepare}: creates an organization's keys, and writes its details and public keys to a
 * member file. This is the first step in founding or joining a consortium.
 */
@Command(
        name = "prepare",
        description = {
            "Creates your organization's keys and a member file to send to the other founders.",
            "The member file contains no private keys. To correct the name, roles or address, run the"
                    + " command again; the keys do not change."
        },
        footer = {
            "  countersign consortium prepare data --id ward --name 'North Ward' \\",
            "      --role medical --url https://records.ward.example \\",
            "      --ledger-node ledger.ward.example:26656"
        },
        exitCodeList = {
            "0:Success.",
            "2:Invalid usage, or DIR already contains different keys.",
            "3:Cannot write files or use the key service."
        })
final class PrepareMemberCommand extends ConsortiumWriteCommandBase {
    @Parameters(paramLabel = "DIR", description = "Directory for your keys, and later your settings and data.")
    private Path directory;

    @Option(names = "--id", required = true, paramLabel = "ID", description = "Permanent id of your organization.")
    private String id;

    @Option(names = "--name", required = true, paramLabel = "NAME", description = "Display name of your organization.")
    private String name;

    @Option(
            names = "--role",
            required = true,
            paramLabel = "ROLE",
            split = ",",
            description = "Role of your organization: medical, billing or insurance.")
    private List<String> roles;

    @Option(
            names = "--url",
            required = true,
            paramLabel = "URL",
            description = "URL at which other members reach your organization's service.")
    private String url;

    @Option(
            names = "--ledger-node",
            paramLabel = "HOST:PORT",
            description = "Address at which the other ledger nodes reach your BigchainDB node. The node's keys are"
                    + " created in DIR/ledger-node. Default: your organization runs no node.")
    private String nodeAddress;

    @Option(
            names = "--offline",
            paramLabel = "DIR",
            description = "Directory for the recovery key. Default: offline/ID in DIR.")
    private Path offline;

    @Mixin
    private VaultOption vault;

    @Override
    int execute(Console console) throws IOException {
        PlannedFoundingMember founder = new PlannedFoundingMember(
                new OrganizationId(id), name, roles.stream().map(Role::new).collect(Collectors.toSet()));
        ConsortiumDirectoryLayout files = new ConsortiumDirectoryLayout(directory);
        Path recovery = offline == null ? files.offline().resolve(id) : offline;
        FounderDirectory founderDirectory = new FounderDirectory(directory, Ed25519.preferred(), vault.client());
        Path file = founderDirectory.prepare(
                founder,
                MemberFile.parseAddress(url),
                recovery,
                () -> ConsortiumSettingsWriter.tokenKeys(files, founder.id()),
                Optional.ofNullable(nodeAddress));
        Path node = founderDirectory.ledgerNode().directory();
        if (nodeAddress != null) {
            console.line(("the keys of your ledger node are in %s. If you join an existing consortium, the other"
                            + " nodes must also elect your node: see docs/ledger/guide.md")
                    .formatted(node));
        } else if (Files.exists(node)) {
            console.note("warning: the member file omits the ledger node in %s; add --ledger-node to include it"
                    .formatted(node));
        }
        if (Files.exists(recovery)) {
            console.line("the recovery key is in %s; move it to offline storage".formatted(recovery));
        }
        console.line(
                "next: send %s to the founder who runs 'consortium draft', or to a member who runs 'consortium amend'"
                        .formatted(file));
        return ExitCode.OK;
    }
}
