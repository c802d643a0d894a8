package health.countersign.app.command.consortium;

import health.countersign.app.console.CommandFailure;
import health.countersign.app.console.Console;
import health.countersign.app.console.SuggestedCommandLine;
import health.countersign.app.consortium.ConsortiumSettingsWriter;
import health.countersign.app.consortium.GeneratedSettingsFile;
import health.countersign.app.consortium.InfrastructureEndpoints;
import health.countersign.app.consortium.OrganizationSettingsWriter;
import health.countersign.app.consortium.PostgresProvisioning;
import health.countersign.app.consortium.ProgramKind;
import health.countersign.app.consortium.ProgramPorts;
import health.countersign.platform.log.KafkaTransport;
import health.countersign.validator.stream.BatchPacingSettings;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * The command-line options that control how settings files are generated for the programs in a consortium's directory.
 */
final class GeneratedSettingsOptions {
    @Option(
            names = "--port",
            paramLabel = "PORT",
            description = "Port of the first organization's service in DIR (default: " + ProgramPorts.DEFAULT_PORT
                    + "). The other organizations' services use the next ports. A notification service uses"
                    + " its organization's port plus 100. A program's management port is its own port plus"
                    + " 1000. With more than 100 organizations, these offsets are 500 and 2000.")
    private int port = ProgramPorts.DEFAULT_PORT;

    @Option(
            names = "--postgres",
            paramLabel = "URL",
            description = "Store each organization's copy of the records in its own database on this PostgreSQL"
                    + " server (jdbc:postgresql://HOST:PORT?sslmode=verify-full). Run DIR/postgres.sql to create the"
                    + " roles and databases. Default: store the records in files.")
    private String postgres;

    @Option(
            names = "--kafka-certificates",
            paramLabel = "DIR",
            description = "Connect to Kafka with TLS. DIR contains ca.pem, and one file with the private key and the"
                    + " certificate of each program: ID.member.pem, ID.validator.pem and ID.notification.pem, where"
                    + " ID is the organization. Required for brokers on other machines.")
    private Path kafkaCertificates;

    @Option(
            names = "--kafka-plaintext",
            description = "Connect to brokers on other machines without TLS. Anyone on the network can then see who"
                    + " changes which record, and can disrupt the consortium.")
    private boolean kafkaPlaintext;

    @Mixin
    private InfrastructureOptions backbone;

    /** Fails the command if the programs would reject their settings. Call this before writing any file. */
    void validate() {
        if (kafkaPlaintext && kafkaCertificates != null) {
            throw CommandFailure.usage("specify either --kafka-certificates or --kafka-plaintext, not both");
        }
        List<String> brokers = endpoints().brokers();
        if (!kafkaPlaintext && kafkaCertificates == null && !KafkaTransport.areOnLoopback(brokers)) {
            throw CommandFailure.usage("Kafka brokers on other machines need TLS: add --kafka-certificates DIR."
                    + " On a network that you trust, add --kafka-plaintext instead");
        }
    }

    ProgramPorts ports() {
        return ProgramPorts.from(port);
    }

    /**
     * Assigns ports to the programs of all organizations, starting at the configured first port. The argument is the
     * number of organizations.
     */
    ProgramPorts ports(int organizations) {
        return ProgramPorts.from(port, organizations);
    }

    /** Writes the settings files and prints the command that runs each program. */
    void write(Console console, Path directory, ConsortiumSettingsWriter folder, ProgramPorts ports)
            throws IOException {
        boolean hasChain = folder.consortium().chain().isPresent();
        List<GeneratedSettingsFile> edited = folder.writeDistributed(
                hasChain ? endpoints().withMinBatchInterval(BatchPacingSettings.REAL_LEDGER) : endpoints(), ports);
        for (GeneratedSettingsFile each : edited) {
            console.note("not replaced: %s may contain your edits. To apply this command's options, merge %s into it"
                    .formatted(each.file(), each.replacement()));
        }
        if (postgres != null) {
            PostgresProvisioning.writeScript(folder, directory.resolve("postgres.sql"));
        }
        for (OrganizationSettingsWriter organization : folder.organizations()) {
            console.line("%s (%s)".formatted(organization.organization().name(), organization.service()));
            for (ProgramKind kind : ProgramKind.values()) {
                console.line("  countersign run %-12s --settings %s"
                        .formatted(organization.program(kind), organization.settings(kind)));
            }
        }
        console.line("");
    }

    private InfrastructureEndpoints endpoints() {
        InfrastructureEndpoints endpoints = backbone.endpoints();
        if (kafkaCertificates != null) {
            endpoints = endpoints.withKafkaCertificates(kafkaCertificates);
        }
        if (kafkaPlaintext) {
            endpoints = endpoints.withKafkaPlaintext();
        }
        return postgres == null ? endpoints : endpoints.onPostgres(postgres);
    }

    String nextStep(Path directory) {
        return "next: start Kafka and the ledger, then: "
                + backbone.appendTo(SuggestedCommandLine.of("consortium", "open", directory));
    }
}
