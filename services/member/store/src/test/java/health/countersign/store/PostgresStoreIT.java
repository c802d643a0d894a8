package health.countersign.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import health.countersign.platform.settings.Secret;
import health.countersign.processes.RepositoryFiles;
import health.countersign.store.engine.PostgresSettings;
import health.countersign.store.engine.PostgresSettings.Login;
import health.countersign.store.engine.ReadModelDatabaseSettings;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.engine.StoreException;
import java.nio.file.Files;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.flywaydb.core.api.FlywayException;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

class PostgresStoreIT extends StoreContract {

    @AutoClose
    private static PostgresTestServer postgres;

    private PostgresSettings settings;

    @BeforeAll
    static void start() {
        postgres = PostgresTestServer.start();
    }

    @Override
    protected ReadModelDatabaseSettings settings() {
        settings = settings == null ? postgres.migrated() : settings;
        return ReadModelDatabaseSettings.postgres(settings);
    }

    @Override
    protected void deleteReadModel() {
        postgres.execute(settings, "DROP SCHEMA %s CASCADE;".formatted(settings.schema()));
    }

    @Test
    void serviceRoleHasOnlyDataPrivileges() {
        assertThat(List.of(
                        "CREATE TABLE mine (n INTEGER)",
                        "DROP TABLE meta",
                        "ALTER TABLE meta ADD COLUMN mine INTEGER",
                        "TRUNCATE answers",
                        "CREATE TEMPORARY TABLE mine (n INTEGER)",
                        "UPDATE reads SET subject = 'somebody else'",
                        "DELETE FROM reads",
                        "UPDATE read_records SET subject = 'somebody else'",
                        "DELETE FROM read_records",
                        "TRUNCATE read_records",
                        "DELETE FROM flyway_schema_history",
                        "CREATE SCHEMA mine"))
                .allSatisfy(statement -> assertThatThrownBy(() -> write(session -> session.update(statement)))
                        .cause()
                        .isInstanceOf(StoreException.class)
                        .hasMessageContaining("42501"));
    }

    @Test
    void findsTheResourcesOfATypeByIndexIfTheStatisticsHaveOnlyObservations() {
        String plan = postgres.execute(settings, """
                SET search_path = %s;
                INSERT INTO resources (ord, place, type, name, card, id, height, changed, search)
                    SELECT n / 250, n %% 250, 'Observation', n, repeat('c', 36), n, 0, 0, repeat('s', 200)
                    FROM generate_series(1, 5000) n;
                REINDEX INDEX resources_of_card;
                ANALYZE resources;
                SET plan_cache_mode = force_generic_plan;
                PREPARE of_card AS SELECT * FROM resources WHERE card = $1 AND type = $2;
                EXPLAIN EXECUTE of_card('c', 'Condition');
                """.formatted(settings.schema()));

        assertThat(plan).contains("resources_on_card");
    }

    @Test
    void siteSearchesSkipTheResourcesOfOtherSites() {
        run(PostgresStoreIT::storeSites);
        postgres.execute(
                settings,
                "SET search_path = %s; ANALYZE proposals, site_cards, resources, resource_keys;"
                        .formatted(settings.schema()));

        run(session -> {
            long before = resourcesRead(session);
            assertSearchesOfOneSite(session);

            assertThat(resourcesRead(session) - before).isBetween(1L, PATIENTS_OF_ALL_SITES / 5L);
        });
    }

    /** The count does not fall within a transaction. */
    private static long resourcesRead(SqlSession session) {
        return session.one(
                        "SELECT seq_tup_read + idx_tup_fetch FROM pg_stat_xact_user_tables"
                                + " WHERE relid = CAST('resources' AS regclass)",
                        row -> row.getLong(1))
                .orElseThrow();
    }

    @Test
    void serviceWithoutMigratorOpensExistingSchema() throws Exception {
        String generation = database.generation();

        try (Database reopened =
                Database.open(ReadModelDatabaseSettings.postgres(PostgresTestServer.withoutMigrator(settings)))) {
            assertThat(reopened.generation()).isEqualTo(generation);
        }
    }

    @Test
    void serviceWithoutMigratorCannotCreateTables() {
        PostgresSettings empty = PostgresTestServer.withoutMigrator(postgres.fresh());

        assertThatThrownBy(() -> Database.open(ReadModelDatabaseSettings.postgres(empty)))
                .isInstanceOf(FlywayException.class)
                .hasMessageContaining("permission denied");
    }

    @Test
    void twoStoresInOneDatabaseAreIndependent() throws Exception {
        database.close();
        settings = postgres.fresh();
        open();
        try (Database second = Database.open(ReadModelDatabaseSettings.postgres(postgres.fresh()))) {
            second.write(session -> {
                        put(session, "n-second");
                        return database.write(other -> put(other, "n-first")).join();
                    })
                    .get();

            assertThat(second.generation()).isNotEqualTo(database.generation());
        }
        assertThat(names()).containsExactly("n-first");
    }

    @Test
    void wrongPasswordFailsImmediately() {
        PostgresSettings wrong = new PostgresSettings(
                settings.url(),
                settings.user(),
                Optional.of(new Secret("wrong")),
                settings.schema(),
                Optional.empty(),
                1,
                settings.timeouts());

        assertThatThrownBy(() -> Database.open(ReadModelDatabaseSettings.postgres(wrong)))
                .isInstanceOf(SQLException.class)
                .hasMessageContaining("password authentication failed");
    }

    @Test
    void documentedRolesAreSufficient() throws Exception {
        String document = Files.readString(RepositoryFiles.resolve("docs/operations/guide.md"));
        Matcher sql =
                Pattern.compile("```sql\n(CREATE ROLE .*?)```", Pattern.DOTALL).matcher(document);
        assertThat(sql.find()).isTrue();
        postgres.server().execute("postgres", sql.group(1));

        PostgresSettings documented = new PostgresSettings(
                postgres.server().url("hospital_a"),
                "hospital_a",
                Optional.of(new Secret("change this")),
                "countersign",
                Optional.of(new Login("hospital_a_maker", Optional.of(new Secret("and this")))),
                1,
                settings.timeouts());
        try (Database opened = Database.open(ReadModelDatabaseSettings.postgres(documented))) {
            assertThat(opened.write(session -> put(session, "n1")).get()).isEqualTo(1);
        }
    }

    @Test
    void writersLeaveNothingBehindWhenTheyAreClosed() throws Exception {
        write(session -> put(session, "n1"));

        database.close();

        String left = "SELECT name FROM %s.meta WHERE name LIKE '%%1';".formatted(settings.schema());
        assertThat(postgres.execute(settings, left)).isEqualTo("n1");
    }
}
