package health.countersign.app.command.consortium;

import health.countersign.app.command.option.CallerOptions;
import health.countersign.app.command.option.ConsortiumApiClient;
import health.countersign.app.console.CommandFailure;
import health.countersign.app.console.Console;
import health.countersign.app.console.ExitCode;
import health.countersign.app.console.SuggestedCommandLine;
import health.countersign.app.consortium.SettingsFile;
import health.countersign.consortium.amendment.AmendmentFile;
import health.countersign.consortium.amendment.AmendmentFormatter;
import health.countersign.consortium.amendment.ConsortiumHistory;
import health.countersign.consortium.amendment.OfflineAmendmentSigner;
import health.countersign.consortium.keys.KeyDirectory;
import health.countersign.domain.Amendment;
import health.countersign.domain.Consortium;
import health.countersign.domain.MalformedException;
import health.countersign.domain.Organization;
import health.countersign.domain.OrganizationId;
import health.countersign.ledger.Ed25519;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * {@code countersign consortium agree}: shows and signs an amendment (a change to the consortium's members, keys or
 * policies).
 */
@Command(
        name = "agree",
        description = {
            "Shows what an amendment changes and signs it with your recovery key.",
            "Your service publishes the signature to the other members. Once enough members have signed,"
                    + " the amendment takes effect automatically. No program needs a restart.",
            "A move to another Kafka cluster is only signed and saved; see 'consortium move-kafka'."
        },
        footer = {
            "  countersign consortium agree --dir data",
            "  countersign consortium agree --dir data --offline /media/stick \\",
            "      --fingerprint 5f70bf18a086…"
        },
        exitCodeList = {
            "0:Signed.",
            "1:Not signed: the fingerprint is missing or does not match, or a program needs an upgrade.",
            "2:Invalid usage, invalid file or missing recovery key.",
            "3:Cannot reach the service or write files."
        })
final class SignAmendmentCommand extends ConsortiumWriteCommandBase {
    @Mixin
    private CallerOptions caller;

    @Parameters(
            paramLabel = "FILE",
            arity = "0..*",
            description = "One or more copies of an amendment file. Default:"
                    + " the pending amendments that other members have signed.")
    private List<Path> copies = List.of();

    @Option(
            names = "--fingerprint",
            paramLabel = "HASH",
            description = "Fingerprint of the amendment that you agree to. Without it, nothing is signed.")
    private String fingerprint;

    @Mixin
    private RecoveryKeyDirectoryOption offline;

    @Mixin
    private OwnProgramsFeatureSupportCheck upgrades;

    @Override
    int execute(Console console) throws IOException {
        ConsortiumApiClient service = new ConsortiumApiClient(caller);
        Optional<AmendmentFile> given = readGivenFile(service.founded());
        Optional<ConsortiumHistory> history =
                given.isPresent() ? historyIfReachable(console, service) : Optional.of(service.history());
        if (history.isPresent() && isInForce(history.get(), given)) {
            return reportInForce(console);
        }
        List<AmendmentFile> candidates = history.map(known -> pendingAmendments(service, known, given))
                .orElseGet(() -> given.stream().toList());
        if (candidates.isEmpty()) {
            // Other members' signatures may have put the amendment into effect since the history was fetched.
            if (isInForce(service.history(), given)) {
                return reportInForce(console);
            }
            throw CommandFailure.no("no amendment is waiting for signatures");
        }
        if (fingerprint == null) {
            candidates.forEach(file -> show(console, history.map(known -> service), file));
            return ExitCode.NO;
        }
        AmendmentFile chosen = candidates.stream()
                .filter(file -> file.fingerprint().equalsIgnoreCase(fingerprint))
                .findFirst()
                .orElseThrow(() -> CommandFailure.no("not signed: the fingerprint does not match the amendment."
                        + " Run the command without --fingerprint to review the amendment"));
        return sign(console, service, chosen);
    }

    private Optional<AmendmentFile> readGivenFile(Consortium founded) {
        if (copies.isEmpty()) {
            return Optional.empty();
        }
        AmendmentFile file = AmendmentFile.read(copies, Ed25519.preferred());
        if (!file.history().founded().document().equals(founded.document())) {
            throw CommandFailure.usage("the amendment in " + copies.get(0) + " belongs to a different consortium");
        }
        return Optional.of(file);
    }

    /**
     * Fetches all versions of the consortium document from the organization's service. Returns empty if the service is
     * unreachable. An unreachable service is not an error, because the user can sign an amendment file offline.
     */
    private static Optional<ConsortiumHistory> historyIfReachable(Console console, ConsortiumApiClient service) {
        try {
            return Optional.of(service.history());
        } catch (CommandFailure failure) {
            if (failure.exitCode() != ExitCode.UNREACHABLE) {
                throw failure;
            }
            console.note(failure.getMessage());
            return Optional.empty();
        }
    }

    private static int reportInForce(Console console) {
        console.line("this amendment is already in effect");
        return ExitCode.OK;
    }

    private boolean isInForce(ConsortiumHistory history, Optional<AmendmentFile> given) {
        return given.map(file -> history.contains(file.amendment()))
                .orElseGet(() -> history.latest().amendments().stream()
                        .anyMatch(amendment -> amendment.fingerprint().hex().equalsIgnoreCase(fingerprint)));
    }

    private static List<AmendmentFile> pendingAmendments(
            ConsortiumApiClient service, ConsortiumHistory history, Optional<AmendmentFile> given) {
        List<AmendmentFile> pending = service.pending(history, service.status());
        if (given.isEmpty()) {
            return pending;
        }
        AmendmentFile file = given.get();
        if (!file.before().document().equals(history.latest().document())) {
            throw CommandFailure.no(
                    ("the amendment is based on consortium version %d, but your service is at version %d;"
                                    + " draft the amendment again, or wait for the service to catch up")
                            .formatted(file.before().version(), history.latest().version()));
        }
        return List.of(file.withSignatures(pending.stream()
                .filter(published -> published.fingerprint().equals(file.fingerprint()))
                .flatMap(published -> published.amendment().signatures().stream())
                .toList()));
    }

    private void show(Console console, Optional<ConsortiumApiClient> service, AmendmentFile file) {
        AmendmentFormatter formatter = new AmendmentFormatter(file);
        formatter.changes().forEach(console::line);
        service.ifPresent(
                reached -> reached.describeStrandedCards(file.amendment()).forEach(console::line));
        formatter.signatureStatus(Ed25519.preferred()).forEach(console::line);
        console.line("Fingerprint of this amendment: " + file.fingerprint());
        console.line("not signed now: first confirm the amendment's fingerprint by phone with the member that"
                + " drafted it. Then, to sign, run:");
        SuggestedCommandLine command =
                SuggestedCommandLine.of("consortium", "agree").and(copies.toArray());
        console.line("  "
                + upgrades.appendTo(offline.appendTo(caller.appendTo(command)))
                        .and("--fingerprint", file.fingerprint()));
    }

    private int sign(Console console, ConsortiumApiClient service, AmendmentFile file) throws IOException {
        if (!file.newFeatures().isEmpty()) {
            upgrades.require(console, caller, file.newFeatures());
        }
        requireVaultSettings(file);
        OfflineAmendmentSigner keys = offline.keys(caller.directory().files(), caller.organization());
        AmendmentFile signed = keys.sign(file);
        Path savedFile = caller.directory().files().amendment();
        signed.write(savedFile, Ed25519.preferred());
        if (!keys.hasSigned(signed.amendment(), signed.before().document())) {
            new AmendmentFormatter(signed).signatureStatus(Ed25519.preferred()).forEach(console::line);
            console.line(("signed, but only with your new recovery key. Next: send the amendment file %s to"
                            + " another member, who must run 'consortium agree' with it")
                    .formatted(savedFile));
            return ExitCode.OK;
        }
        if (signed.amendment().kafka().isPresent()) {
            return reportSignedMove(console, signed, savedFile);
        }
        AmendmentFile all =
                signed.withSignatures(publish(service, signed, savedFile).signatures());
        new AmendmentFormatter(all).signatureStatus(Ed25519.preferred()).forEach(console::line);
        console.line(
                all.status(Ed25519.preferred()).isComplete()
                        ? "signed; the amendment is now taking effect."
                                + " Run 'consortium status' to check its progress"
                        : "signed; next: the members that have not signed yet must run 'consortium agree'");
        return ExitCode.OK;
    }

    /** Without these settings, the service could not sign once its new keys take effect. */
    private void requireVaultSettings(AmendmentFile file) {
        OrganizationId self = caller.organization();
        Optional<Organization.Keys> next =
                file.amendment().document().organization(self).map(Organization::keys);
        Optional<Organization.Keys> current =
                file.before().document().organization(self).map(Organization::keys);
        KeyDirectory keys = new KeyDirectory(caller.directory().files().keys(self), Ed25519.preferred());
        if (next.isEmpty() || next.equals(current) || !isInKeyService(keys, next.get())) {
            return;
        }
        for (SettingsFile settings : SettingsFile.of(caller.directory().files(), self)) {
            if (settings.tree().has("keys") && !settings.tree().has("vault")) {
                throw CommandFailure.no(("amendment not signed: your new keys are in a key service, but %s has no"
                                + " section 'vault'. Add it, restart the service, and try again")
                        .formatted(settings.file()));
            }
        }
    }

    /** The machine that holds the recovery key need not have readable working keys. */
    private static boolean isInKeyService(KeyDirectory directory, Organization.Keys keys) {
        try {
            return directory.signsInKeyService(keys);
        } catch (IOException | MalformedException unreadable) {
            return false;
        }
    }

    /** A move is not published yet, because it must not depend on the old Kafka cluster. */
    private int reportSignedMove(Console console, AmendmentFile signed, Path savedFile) {
        new AmendmentFormatter(signed).signatureStatus(Ed25519.preferred()).forEach(console::line);
        if (signed.status(Ed25519.preferred()).isComplete()) {
            console.line(
                    ("signed; next: send %s to all members and to the new cluster's operator. When the operator has"
                                    + " created the topics, every member switches to the new cluster and runs:")
                            .formatted(savedFile));
            console.line("  " + caller.appendTo(SuggestedCommandLine.of("consortium", "move-kafka", savedFile)));
        } else {
            console.line("signed; next: send %s to another member, who must run 'consortium agree' with it"
                    .formatted(savedFile));
        }
        return ExitCode.OK;
    }

    private static Amendment publish(ConsortiumApiClient service, AmendmentFile signed, Path savedFile) {
        try {
            return service.publish(signed.amendment());
        } catch (CommandFailure failure) {
            throw new CommandFailure(
                    ExitCode.UNREACHABLE,
                    ("signed, but publishing the signature to the other members failed:"
                                    + " try again, or send %s to another member. %s")
                            .formatted(savedFile, failure.getMessage()),
                    failure);
        }
    }
}
