package health.countersign.app.command.consortium;

import health.countersign.app.console.Console;
import health.countersign.app.console.ExitCode;
import health.countersign.app.consortium.ConsortiumDirectoryLayout;
import health.countersign.app.consortium.ConsortiumSettingsWriter;
import health.countersign.app.consortium.ProgramPorts;
import health.countersign.consortium.founding.AgreementFileReader;
import health.countersign.consortium.keys.FoundingTerms;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code countersign consortium init}: creates a trial consortium with all keys on one machine. */
@Command(
        name = "init",
        description = {
            "Creates a consortium with all keys in one place, for trials on one machine.",
            "Writes the signed consortium document, the first transaction of each lane, and a folder for"
                    + " each organization with its keys and program settings."
                    + " If each organization must keep its keys private, start with 'consortium prepare' instead.",
            "If the consortium already exists, its document and keys are preserved, and only unedited"
                    + " settings are rewritten."
        },
        footer = {
            "  countersign consortium init data",
            "  countersign consortium init data --kafka k1:9092,k2:9092 --kafka-plaintext",
            "  countersign consortium init data \\",
            "      --services 'https://records.{organization}.example'"
        },
        exitCodeList = {"0:Success.", "2:Invalid usage or invalid agreement.", "3:Cannot write files."})
final class InitCommand extends ConsortiumWriteCommandBase {
    @Parameters(paramLabel = "DIR", description = "Directory to create.")
    private Path directory;

    @Option(
            names = "--consortium",
            paramLabel = "FILE",
            description = "File with the founders' agreement (JSON with id, founders, sections, seal, partners, "
                    + "lanes and ledger). Default: two hospitals, a clinic, a billing office and an insurer.")
    private Path agreement;

    @Mixin
    private LanesOption lanes;

    @Option(
            names = "--services",
            paramLabel = "URL",
            description = "URL template with which the organizations' services reach each other, such as"
                    + " https://records.{organization}.example. The placeholder {organization} stands for"
                    + " the organization ID. A billing office uses these URLs to fetch proofs of care for"
                    + " its claims. Default: on this machine.")
    private String services;

    @Mixin
    private LedgerChainOption chain;

    @Mixin
    private GeneratedSettingsOptions settings;

    @Override
    int execute(Console console) throws IOException {
        settings.validate();
        // The sample profile would send the claims for Medicare, Medicaid and self-pay to the insurer.
        FoundingTerms founders = lanes.terms(
                agreement,
                AgreementFileReader::read,
                () -> FoundingTerms.localExample().withProfiles(Map.of()));
        ConsortiumDirectoryLayout files = new ConsortiumDirectoryLayout(directory);
        ProgramPorts localPorts = settings.ports(ConsortiumSettingsWriter.size(files, founders));
        ProgramPorts ports = services == null ? localPorts : localPorts.servicesAt(services);
        settings.write(console, directory, ConsortiumSettingsWriter.openOrCreate(files, founders, chain.read()), ports);
        console.line("for trials on one machine only: anyone who can read %s can sign for every member"
                .formatted(directory));
        console.line("recovery keys are in %s: move them to offline storage".formatted(files.offline()));
        console.line(settings.nextStep(directory));
        return ExitCode.OK;
    }
}
