package health.countersign.app.command.consortium;

import health.countersign.app.command.option.ArgumentCheck;
import health.countersign.app.command.option.DirectoryOption;
import health.countersign.app.console.Console;
import health.countersign.app.console.ExitCode;
import health.countersign.app.console.SuggestedCommandLine;
import health.countersign.app.consortium.GatewaySettingsWriter;
import health.countersign.domain.Participant;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * {@code countersign consortium add-gateway}: creates the settings and keys of an organization's HL7 v2, C-CDA and X12
 * gateway.
 */
@Command(
        name = "add-gateway",
        description = {
            "Prepares an organization's gateway for HL7 v2, C-CDA and X12.",
            "Creates gateway.yaml in the organization's folder, with one key that encrypts stored"
                    + " messages and one that signs access tokens. Also configures the organization's service to"
                    + " accept these tokens, and to find a gateway on the same machine."
                    + " Existing keys and settings are preserved."
        },
        footer = {"  countersign consortium add-gateway hospital-a --dir data"},
        exitCodeList = {"0:Success.", "2:Invalid usage.", "3:Cannot write files."})
final class AddGatewayCommand extends ConsortiumWriteCommandBase {
    @Parameters(
            paramLabel = "ORGANIZATION",
            description = "Organization that will run the gateway, or HOST/SITE for the gateway of a site. The"
                    + " organization's folder must be in the consortium directory.")
    private String organization;

    @Option(
            names = "--service",
            paramLabel = "URL",
            description = "Address at which the gateway reaches the organization's service. Default: on this machine.")
    private URI service;

    @Mixin
    private DirectoryOption directory;

    @Override
    int execute(Console console) throws IOException {
        Participant owner = ArgumentCheck.id(organization, "an organization or a site", Participant::parse);
        GatewaySettingsWriter folder = new GatewaySettingsWriter(directory.files(), owner);
        Path changed = folder.add(Optional.ofNullable(service));
        if (owner.site().isPresent()) {
            console.note("if another gateway runs on this machine, change the three ports in " + folder.settings());
        } else if (!GatewaySettingsWriter.namesGateway(changed)) {
            console.note("to list the gateway's messages on the record page, set auth.gateway.url in " + changed);
        }
        console.note("set mllp.hl7v2.time-zone, cda.time-zone and x12.zone in " + folder.settings()
                + " to the senders' time zone; until then, input with local times is held");
        console.line("restart the service with the updated settings in " + changed + ", then run:");
        console.line("  " + SuggestedCommandLine.of("run", "gateway", "--settings", folder.settings()));
        return ExitCode.OK;
    }
}
