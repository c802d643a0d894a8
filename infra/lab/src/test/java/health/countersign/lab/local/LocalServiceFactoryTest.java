package health.countersign.lab.local;

import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.app.command.CommandResult;
import health.countersign.app.console.ExitCode;
import health.countersign.app.consortium.ConsortiumDirectoryLayout;
import health.countersign.app.consortium.ConsortiumSettingsWriter;
import health.countersign.app.consortium.InfrastructureEndpoints;
import health.countersign.app.consortium.OrganizationSettingsWriter;
import health.countersign.app.consortium.RandomSecretFile;
import health.countersign.consortium.keys.FoundingTerms;
import health.countersign.notification.NotificationSettings;
import health.countersign.store.Database;
import health.countersign.store.audit.MissingAuditLogCheck;
import health.countersign.store.engine.Durability;
import health.countersign.store.engine.ReadModelDatabaseSettings;
import health.countersign.validator.ValidatorSettings;
import java.io.IOException;
import java.net.URI;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LocalServiceFactoryTest {
    private static final InfrastructureEndpoints INFRASTRUCTURE = InfrastructureEndpoints.plain(
            List.of("127.0.0.1:9092"),
            List.of(new InfrastructureEndpoints.LedgerAddress(
                    URI.create("http://127.0.0.1:9984"), URI.create("ws://127.0.0.1:9985"))));

    @TempDir
    private Path directory;

    private ConsortiumDirectoryLayout files;
    private List<OrganizationSettingsWriter> organizations;
    private LocalServiceFactory services;

    @BeforeEach
    void createConsortium() throws IOException {
        files = new ConsortiumDirectoryLayout(directory.resolve("data"));
        organizations = ConsortiumSettingsWriter.openOrCreate(files, FoundingTerms.localExample())
                .organizations();
        services = new LocalServiceFactory(files, INFRASTRUCTURE, new LocalPorts(8080, 9092, 9984).services());
    }

    @Test
    void dataLocationsMatchReleasedVersions() throws IOException {
        OrganizationSettingsWriter first = organizations.get(0);

        NotificationSettings notification = services.notificationSettings(first);
        ValidatorSettings validator = services.validatorSettings(first, Map.of());

        assertThat(notification.cursorKey())
                .isEqualTo(RandomSecretFile.loadOrCreate(directory.resolve("data/notification/cursor.key")));
        assertThat(notification.consortium()).isEqualTo(directory.resolve("data/consortium.json"));
        assertThat(notification.stream().reads()).isEmpty();
        assertThat(validator.streams().directory()).isEqualTo(directory.resolve("data/validator"));
        for (OrganizationSettingsWriter each : organizations) {
            Path view = each.folder().resolve("view/view.db");
            assertThat(services.memberSettings(each).store())
                    .isEqualTo(ReadModelDatabaseSettings.sqlite(view, Durability.PROCESS));
        }
    }

    @Test
    void directoryWithoutSettingsFilesIsBackedUpAndRestored() throws Exception {
        for (OrganizationSettingsWriter each : organizations) {
            try (Database database = Database.open(services.memberSettings(each).store())) {
                database.write(session -> new MissingAuditLogCheck(session)
                                .confirm(each.organization().id()))
                        .join();
            }
        }
        ConsortiumSettingsWriter.openOrCreate(files, FoundingTerms.localExample())
                .writeAddresses(INFRASTRUCTURE, new LocalPorts(8080, 9092, 9984).services());
        run("keys generate-backup --out @recipient --offline @identity").ok();

        run("backup @data --recipient @recipient --out @out").is(ExitCode.OK, "settings, service");

        assertThat(directory.resolve("out").toFile().list()).hasSameSizeAs(organizations);
        try (DirectoryStream<Path> backups = Files.newDirectoryStream(directory.resolve("out"), "clinic-*Z.age")) {
            run("restore %s --identity @identity --into @new/organizations/clinic"
                            .formatted(backups.iterator().next()))
                    .is(ExitCode.OK, "restored the read model");
        }
        run("token clinic --dir @new").ok();
        assertThat(directory.resolve("new/issuer/issuer.key")).hasSameBinaryContentAs(files.issuerKey());
    }

    private CommandResult run(String command) {
        return CommandResult.runAt(directory, command);
    }

    @Test
    void servicesReadRxNormOnceItIsInstalled() throws IOException {
        OrganizationSettingsWriter first = organizations.get(0);
        assertThat(services.memberSettings(first).fhir().rxnormDirectory()).isEmpty();

        Path folder = Files.createDirectories(directory.resolve("data/rxnorm/rrf"));
        Files.createFile(folder.resolve("RXNCONSO.RRF"));
        Files.createFile(folder.resolve("RXNREL.RRF"));

        assertThat(services.memberSettings(first).fhir().rxnormDirectory()).contains(directory.resolve("data/rxnorm"));
    }

    @Test
    void servicesHaveThePortsAfterTheDashboard() throws IOException {
        assertThat(services.notificationSettings(organizations.get(0)).http().port())
                .isEqualTo(8080);
        assertThat(services.memberSettings(organizations.get(0)).http().port()).isEqualTo(8081);
        assertThat(services.memberSettings(organizations.get(4)).http().port()).isEqualTo(8085);
    }

    @Test
    void theEnvironmentChangesTheValidatorsPace() throws IOException {
        Map<String, String> environment = Map.of("COUNTERSIGN_PACE_MAX_CHANGES", "1");

        assertThat(services.validatorSettings(organizations.get(0), environment)
                        .pace()
                        .maxChanges())
                .isEqualTo(1);
    }
}
