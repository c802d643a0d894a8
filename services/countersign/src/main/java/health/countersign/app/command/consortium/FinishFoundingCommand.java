package health.countersign.app.command.consortium;

import health.countersign.app.command.option.VaultOption;
import health.countersign.app.console.Console;
import health.countersign.app.console.ExitCode;
import health.countersign.app.consortium.ConsortiumDirectoryLayout;
import health.countersign.app.consortium.ConsortiumSettingsWriter;
import health.countersign.app.consortium.ProgramPorts;
import health.countersign.consortium.founding.FounderDirectory;
import health.countersign.consortium.founding.FoundingDraftFile;
import health.countersign.consortium.founding.MemberFile;
import health.countersign.ledger.Ed25519;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/**
 * {@code countersign consortium finish}: generates the files of a new consortium. The input is the agreement that all
 * founding organizations have signed.
 */
@Command(
        name = "finish",
        description = {
            "Creates a consortium from a founding file that all founders have signed.",
            "Writes consortium.json and genesis.json to DIR, which requires no key. If DIR contains your"
                    + " keys, the command also writes the settings of your programs, but preserves edited"
                    + " files. If you run a ledger node, the command completes its configuration in DIR/ledger-node."
        },
        footer = {
            "  countersign consortium finish data founding.json --kafka k1:9092,k2:9092 \\",
            "      --kafka-certificates certificates"
        },
        exitCodeList = {"0:Success.", "2:Invalid usage, or some founders have not signed.", "3:Cannot write files."})
final class FinishFoundingCommand extends ConsortiumWriteCommandBase {
    @Parameters(
            index = "0",
            paramLabel = "DIR",
            description = "Directory that 'consortium prepare' created, or a new one.")
    private Path directory;

    @Parameters(
            index = "1..*",
            paramLabel = "FILE",
            description = "Additional signed copies of the founding file, to be merged with the copy in DIR.")
    private List<Path> copies = List.of();

    @Mixin
    private GeneratedSettingsOptions settings;

    @Mixin
    private VaultOption vault;

    @Override
    int execute(Console console) throws IOException {
        settings.validate();
        ProgramPorts ports = settings.ports();
        FounderDirectory founderDirectory = new FounderDirectory(directory, Ed25519.preferred());
        FoundingDraftFile signed = founderDirectory.finish(copies);
        Optional<MemberFile> own = founderDirectory.findOwnMember();
        if (own.isPresent()) {
            ConsortiumSettingsWriter folder = ConsortiumSettingsWriter.ofFounder(
                    new ConsortiumDirectoryLayout(directory), signed, own.get().organization());
            settings.write(console, directory, folder, ports.servicesAt(signed.services()));
            vault.addToSettings(folder, console);
        }
        if (own.flatMap(MemberFile::ledgerNode).isPresent()) {
            console.line("your ledger node's configuration is in %s; to run the node, see docs/ledger/guide.md"
                    .formatted(founderDirectory.ledgerNode().directory()));
        }
        console.line("founded " + signed.draft().document().version().id());
        console.line(settings.nextStep(directory));
        return ExitCode.OK;
    }
}
