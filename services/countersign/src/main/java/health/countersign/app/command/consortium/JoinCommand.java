package health.countersign.app.command.consortium;

import health.countersign.app.command.option.VaultOption;
import health.countersign.app.console.CommandFailure;
import health.countersign.app.console.Console;
import health.countersign.app.console.ExitCode;
import health.countersign.app.consortium.ConsortiumDirectoryLayout;
import health.countersign.app.consortium.ConsortiumSettingsWriter;
import health.countersign.app.consortium.ProgramPorts;
import health.countersign.consortium.amendment.AmendmentFile;
import health.countersign.consortium.amendment.AmendmentFormatter;
import health.countersign.consortium.founding.FounderDirectory;
import health.countersign.consortium.founding.MemberFile;
import health.countersign.domain.Amendment.Contact;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.ProtocolFeature;
import health.countersign.ledger.ConsortiumFile;
import health.countersign.ledger.Ed25519;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * {@code countersign consortium join}: joins an existing consortium. A new organization runs this command to sign the
 * amendment that admits it as a member, and to write the settings of its programs. Founding members use {@code sign}
 * and {@code finish} instead.
 */
@Command(
        name = "join",
        description = {
            "Shows and signs the amendment that makes your organization a member.",
            "After signing, the command writes consortium.json and the settings of your programs to DIR,"
                    + " but preserves edited settings. Send DIR/amendment.json back to the member that drafted"
                    + " the amendment."
        },
        footer = {
            "  countersign consortium join data amendment.json --kafka k1:9092,k2:9092 \\",
            "      --kafka-certificates certificates --fingerprint 5f70bf18a086…"
        },
        exitCodeList = {
            "0:Signed.",
            "1:Not signed: the fingerprint is missing or does not match.",
            "2:Invalid usage or file.",
            "3:Cannot write files."
        })
final class JoinCommand extends ConsortiumWriteCommandBase {
    @Parameters(index = "0", paramLabel = "DIR", description = "Directory that 'consortium prepare' created.")
    private Path directory;

    @Parameters(index = "1", paramLabel = "FILE", description = "File that 'consortium amend --add' wrote.")
    private Path amendment;

    @Option(
            names = "--fingerprint",
            paramLabel = "HASH",
            description = "Fingerprint of the amendment that you agree to. Without it, nothing is signed.")
    private String fingerprint;

    @Mixin
    private RecoveryKeyDirectoryOption offline;

    @Mixin
    private GeneratedSettingsOptions settings;

    @Mixin
    private VaultOption vault;

    @Override
    int execute(Console console) throws IOException {
        settings.validate();
        ConsortiumDirectoryLayout files = new ConsortiumDirectoryLayout(directory);
        MemberFile self = new FounderDirectory(directory, Ed25519.preferred()).ownMember();
        AmendmentFile file = AmendmentFile.read(List.of(amendment), Ed25519.preferred());
        requireJoinable(files, self, file);
        if (fingerprint == null) {
            show(console, file);
            return ExitCode.NO;
        }
        if (!fingerprint.equalsIgnoreCase(file.fingerprint())) {
            throw CommandFailure.no(
                    "not signed: --fingerprint does not match the file's fingerprint, which is " + file.fingerprint());
        }
        ProgramPorts ports = settings.ports()
                .servicesAt(file.contacts().stream()
                        .collect(Collectors.toMap(
                                Contact::organization, each -> MemberFile.parseAddress(each.service()))));
        AmendmentFile signed = offline.keys(files, self.organization().id()).sign(file);
        signed.write(files.amendment(), Ed25519.preferred());
        ConsortiumFile.write(files.consortium(), signed.history().founded());
        ConsortiumSettingsWriter folder = ConsortiumSettingsWriter.ofNewcomer(files, signed, self.organization());
        settings.write(console, directory, folder, ports);
        vault.addToSettings(folder, console);
        console.line("signed; next: send %s to an existing member, who must run 'consortium agree' with it"
                .formatted(files.amendment()));
        return ExitCode.OK;
    }

    private void requireJoinable(ConsortiumDirectoryLayout files, MemberFile self, AmendmentFile file)
            throws IOException {
        OrganizationId id = self.organization().id();
        if (file.before().members().contains(id)) {
            throw CommandFailure.usage(id + " is already a member; members sign amendments with 'consortium agree'");
        }
        if (!file.amendment().document().organizations().contains(self.organization())
                || !file.amendment().contacts().contains(self.contact())) {
            throw CommandFailure.usage(("the amendment does not match your member file %s.member.json in %s;"
                            + " send that file to an existing member and ask for a new amendment")
                    .formatted(id, directory));
        }
        if (file.contacts().size()
                != file.amendment().document().organizations().size()) {
            throw CommandFailure.usage(
                    ("%s lacks the addresses of some members; ask the member that drafted the amendment"
                                    + " for the original file written by 'consortium amend'")
                            .formatted(amendment));
        }
        if (!ProtocolFeature.supportedNames().containsAll(file.amendment().features())) {
            throw CommandFailure.no("not signed: this program does not support all protocol features that the amendment"
                    + " enables. Upgrade it and try again");
        }
        if (Files.exists(files.consortium())
                && !ConsortiumFile.read(files.consortium(), Ed25519.preferred())
                        .equals(file.history().founded())) {
            throw CommandFailure.usage(
                    directory + " already contains a different consortium; choose another directory");
        }
    }

    private void show(Console console, AmendmentFile file) {
        AmendmentFormatter formatter = new AmendmentFormatter(file);
        formatter.changes().forEach(console::line);
        console.line("");
        formatter.terms().forEach(console::line);
        console.line("");
        console.line("Fingerprint of this amendment: " + file.fingerprint());
        console.line("not signed yet: phone the existing members and confirm that they see the same amendment"
                + " fingerprint. To sign, run this command again with --fingerprint");
    }
}
