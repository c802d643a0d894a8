package health.countersign.app.command.consortium;

import health.countersign.app.command.option.VaultOption;
import health.countersign.app.console.CommandFailure;
import health.countersign.app.console.Console;
import health.countersign.app.console.ExitCode;
import health.countersign.app.console.SuggestedCommandLine;
import health.countersign.consortium.founding.AgreementFormatter;
import health.countersign.consortium.founding.FounderDirectory;
import health.countersign.consortium.founding.FoundingDraftFile;
import health.countersign.ledger.Ed25519;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * {@code countersign consortium sign}: shows a founding file (the proposed agreement of a new consortium) and signs it
 * with one founding organization's keys.
 */
@Command(
        name = "sign",
        description = {
            "Shows the contents of a founding file and signs it with your keys.",
            "Every founder must sign twice, in two rounds. The second round starts when all founders"
                    + " have signed in the first. After signing, send DIR/founding.json to the other founders. You"
                    + " can pass the file from one founder to the next, or send it to all at once;"
                    + " the signed copies are merged."
        },
        footer = "  countersign consortium sign data founding.json --fingerprint 5f70bf18a086…",
        exitCodeList = {
            "0:Signed.",
            "1:Not signed: --fingerprint is missing or does not match the file.",
            "2:Invalid usage or invalid file.",
            "3:Cannot write files or use the key service."
        })
final class SignFoundingFileCommand extends ConsortiumWriteCommandBase {
    @Parameters(index = "0", paramLabel = "DIR", description = "Directory that 'consortium prepare' created.")
    private Path directory;

    @Parameters(index = "1..*", arity = "1..*", paramLabel = "FILE", description = "Copies of the founding file.")
    private List<Path> copies;

    @Option(
            names = "--fingerprint",
            paramLabel = "HASH",
            description = "Fingerprint of the founding file that you agree to. Without this option, nothing is signed.")
    private String fingerprint;

    @Mixin
    private VaultOption vault;

    @Override
    int execute(Console console) throws IOException {
        FounderDirectory founderDirectory = new FounderDirectory(directory, Ed25519.preferred(), vault.client());
        FoundingDraftFile file = FoundingDraftFile.read(copies, Ed25519.preferred());
        founderDirectory.requireNamedIn(file);
        if (fingerprint != null && !fingerprint.equalsIgnoreCase(file.fingerprint())) {
            throw CommandFailure.no("not signed: --fingerprint does not match the founding file, whose fingerprint is "
                    + file.fingerprint());
        }
        if (fingerprint == null) {
            AgreementFormatter.format(file).forEach(console::line);
            DraftFoundingFileCommand.warnIfTrial(console, file);
            console.line("not signed yet: confirm by phone that the other founders see the same fingerprint."
                    + " To sign, run:");
            console.line("  "
                    + vault.appendTo(SuggestedCommandLine.of("consortium", "sign", directory)
                                    .and(copies.toArray()))
                            .and("--fingerprint", file.fingerprint()));
            return ExitCode.NO;
        }
        console.line(founderDirectory
                .sign(file)
                .describePending()
                .map(awaited -> "signed; %s. Send them %s".formatted(awaited, founderDirectory.foundingFile()))
                .orElse("all founders have signed: send %s to every founder, who must then run 'consortium finish'"
                        .formatted(founderDirectory.foundingFile())));
        return ExitCode.OK;
    }
}
