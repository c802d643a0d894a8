package health.countersign.app.command.consortium;

import health.countersign.app.command.option.ConsortiumApiClient;
import health.countersign.app.command.option.ConsortiumStatusFormatter;
import health.countersign.app.command.option.ServiceCommand;
import health.countersign.app.console.Console;
import health.countersign.app.console.ExitCode;
import health.countersign.app.console.SuggestedCommandLine;
import health.countersign.client.Response;
import health.countersign.consortium.amendment.AmendmentFile;
import health.countersign.consortium.amendment.AmendmentFormatter;
import health.countersign.consortium.amendment.ConsortiumHistory;
import health.countersign.consortium.founding.AgreementFormatter;
import health.countersign.domain.ConsortiumDocument;
import health.countersign.domain.Epoch;
import health.countersign.domain.ProtocolFeature;
import health.countersign.ledger.Ed25519;
import java.util.List;
import java.util.TreeMap;
import picocli.CommandLine.Command;

/**
 * {@code countersign consortium status}: shows the consortium's members and policies. It also lists proposed amendments
 * that still need signatures.
 */
@Command(
        name = "status",
        description = {
            "Shows the members, the age of their keys, and pending amendments.",
            "It also shows who has signed each pending amendment, and the consortium version of each"
                    + " lane. All amendments are verified against your consortium.json."
        },
        footer = "  countersign consortium status --dir data",
        exitCodeList = {
            "0:Success.",
            "1:The service rejected the request or returned amendments that failed verification.",
            "2:Invalid usage.",
            "3:Cannot reach the service."
        })
final class ConsortiumStatusCommand extends ServiceCommand {
    @Override
    protected int run(Console console) {
        ConsortiumApiClient service = new ConsortiumApiClient(caller);
        ConsortiumHistory history = service.history();
        Response status = service.status();
        ConsortiumStatusFormatter formatter = new ConsortiumStatusFormatter(status.json());
        ConsortiumDocument document = history.latest().document();
        console.line("Consortium %s, version %d"
                .formatted(document.version().id(), history.latest().version()));
        formatter.lanes().forEach(console::line);
        console.line("\nMembers");
        formatter.members(history).forEach(console::line);
        console.line("\nSections");
        new TreeMap<>(document.sections())
                .forEach((section, terms) -> console.line(AgreementFormatter.section(document, section, terms)));
        console.line("");
        AgreementFormatter.partners(document).forEach(console::line);
        console.line("\nBatches are signed by " + document.sealPolicy().text());
        history.latest()
                .kafkaCluster()
                .ifPresent(cluster -> console.line("The Kafka cluster is " + cluster.describe()));
        showFeatures(console, history.latest());
        List<AmendmentFile> pending = service.pending(history, status);
        pending.forEach(file -> show(console, file));
        if (!status.json().getBoolean("amendable")) {
            console.line("\nAmendments cannot currently be signed through this service. Either Kafka is"
                    + " unavailable, or its ACLs are outdated and the Kafka operator must run 'topics create"
                    + " --rights' again");
        } else if (pending.isEmpty()) {
            console.line("\nNo pending amendments");
        }
        return ExitCode.OK;
    }

    private void showFeatures(Console console, Epoch epoch) {
        if (epoch.allows(ProtocolFeature.RESTRICTIONS)) {
            console.line(AmendmentFormatter.withheldEntries(!epoch.announcesWithheldEntries()));
        }
        List<String> disabled = epoch.missingFeatures();
        if (!disabled.isEmpty()) {
            console.line("\nProtocol features that are not enabled: %s. When all members have upgraded, run: %s"
                    .formatted(
                            String.join(", ", disabled),
                            caller.appendTo(SuggestedCommandLine.of("consortium", "amend"))));
        }
    }

    private static void show(Console console, AmendmentFile file) {
        AmendmentFormatter formatter = new AmendmentFormatter(file);
        console.line("");
        formatter.changes().forEach(console::line);
        formatter.signatureStatus(Ed25519.preferred()).forEach(console::line);
        console.line("Fingerprint of this amendment: " + file.fingerprint());
    }
}
