package health.countersign.lab.cluster;

import health.countersign.app.consortium.ConsortiumDirectoryLayout;
import health.countersign.app.consortium.PostgresProvisioning;
import health.countersign.app.consortium.RandomSecretFile;
import health.countersign.domain.OrganizationId;
import health.countersign.postgres.PostgresServer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** Creates the organizations' databases on a local PostgreSQL server. */
public final class PostgresDatabaseCreator {
    private PostgresDatabaseCreator() {}

    /**
     * Creates an organization's database unless it exists. The database has two PostgreSQL roles. One role creates the
     * tables, and the organization's service connects with the other role.
     */
    public static void create(PostgresServer server, ConsortiumDirectoryLayout files, OrganizationId organization)
            throws IOException {

        Path folder = files.organization(organization);
        server.createRole(
                PostgresProvisioning.migrator(organization),
                RandomSecretFile.loadOrCreate(folder.resolve(PostgresProvisioning.MIGRATOR_PASSWORD))
                        .reveal());
        server.createRole(
                PostgresProvisioning.service(organization),
                RandomSecretFile.loadOrCreate(folder.resolve(PostgresProvisioning.SERVICE_PASSWORD))
                        .reveal());
        server.createDatabase(
                organization.value(),
                PostgresProvisioning.migrator(organization),
                List.of(PostgresProvisioning.service(organization)));
    }
}
