package health.countersign.server;

import health.countersign.domain.OrganizationId;
import health.countersign.processes.LongRunning;
import health.countersign.store.PostgresTestServer;
import health.countersign.store.engine.ReadModelDatabaseSettings;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;

@LongRunning
class SiteIsolationPostgresIT extends SiteIsolationIT {
    private final Map<OrganizationId, ReadModelDatabaseSettings> stores = new HashMap<>();
    private PostgresTestServer postgres;

    @BeforeAll
    @Override
    void start() throws Exception {
        postgres = PostgresTestServer.start();
        super.start();
    }

    @AfterAll
    @Override
    void stop() throws Exception {
        super.stop();
        if (postgres != null) {
            postgres.close();
        }
    }

    @Override
    Function<OrganizationId, ReadModelDatabaseSettings> stores() {
        return id -> stores.computeIfAbsent(
                id,
                _ -> new ReadModelDatabaseSettings(
                        Optional.empty(),
                        Optional.of(postgres.fresh()),
                        Optional.empty(),
                        EmbeddedConsortium.inFiles(directory).apply(id).effectiveAttachments()));
    }

    @Override
    void dropView() {
        String schema =
                stores.get(new OrganizationId(HOST)).postgres().orElseThrow().schema();
        postgres.server().execute(PostgresTestServer.DATABASE, "DROP SCHEMA %s CASCADE;".formatted(schema));
    }
}
