package health.countersign.server;

import static health.countersign.processes.Eventually.eventually;
import static health.countersign.processes.Eventually.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import health.countersign.domain.CardId;
import health.countersign.domain.OrganizationId;
import health.countersign.member.InMemoryConsortium;
import health.countersign.store.PostgresTestServer;
import health.countersign.store.engine.ReadModelDatabaseSettings;
import health.countersign.store.proposal.ProposalOutbox;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Function;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Runs the member tests with every read model on PostgreSQL, and tests database outages. */
class MemberPostgresIT extends MemberIT {
    private static final String COPY = """
        SET ROLE maker;
        CREATE SCHEMA backup;
        SELECT format('CREATE TABLE backup.%%1$I (LIKE %1$s.%%1$I INCLUDING ALL)', tablename)
            FROM pg_tables WHERE schemaname = '%1$s' \\gexec
        SELECT format('INSERT INTO backup.%%1$I SELECT * FROM %1$s.%%1$I', tablename)
            FROM pg_tables WHERE schemaname = '%1$s' \\gexec
        """;
    private static final String BEHIND = """
        SELECT count(*) FROM %1$s.lanes l
            WHERE seq < (SELECT max(seq) FROM %1$s.transactions t WHERE t.lane = l.lane);
        """;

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
        return id -> stores.computeIfAbsent(id, any -> ReadModelDatabaseSettings.postgres(postgres.fresh()));
    }

    @Test
    void membersResumeAfterDatabaseOutage() throws Exception {
        String card = open(patient);
        JsonObject before = submit("hospital-a", changes(card), observation("before", patient));
        assertThat(consortium.readiness("clinic")).isEqualTo(200);

        postgres.server().stop();
        try {
            eventually(() -> assertThat(consortium.readiness("clinic")).isEqualTo(503));
            expect(503, post("clinic", "/v1/cards", change(patient("another"))));
        } finally {
            postgres.server().restart();
        }

        eventually(() -> assertThat(consortium.readiness("clinic")).isEqualTo(200));
        committed("hospital-a", before);
        commit("hospital-a", card, observation("after", patient));
        eventually(() -> assertThat(section("clinic", card, "medical")).hasSize(2));
    }

    /**
     * A database that is restored from an older backup must catch up. The test uses the SQL from
     * docs/operations/guide.md.
     */
    @Test
    void readModelRestoredFromBackupCatchesUp() throws Exception {
        String card = open(patient);
        String schema = schema("clinic");
        until(() -> section("clinic", card, "identity").size() == 1);
        assertThat(history("clinic", card).getJsonArray("changes")).hasSize(1);
        consortium.stop("clinic");
        execute(COPY.formatted(schema));
        consortium.start("clinic");
        submit("hospital-a", changes(card), observation("meanwhile", patient));
        eventually(() -> assertThat(section("clinic", card, "medical")).hasSize(1));

        consortium.stop("clinic");
        execute("DROP SCHEMA %s CASCADE;".formatted(schema));
        execute("ALTER SCHEMA backup RENAME TO %s;".formatted(schema));
        execute("DELETE FROM %s.meta WHERE name = 'generation';".formatted(schema));
        consortium.start("clinic");

        eventually(() -> assertThat(section("clinic", card, "medical")).hasSize(1));
        assertThat(history("clinic", card).getJsonArray("changes")).hasSize(2);
    }

    @Test
    void twoReplicasOfAServiceShareOneView() throws Exception {
        String card = open(patient);
        MemberVerticle first = consortium.member("clinic");
        consortium.start("clinic");
        List<String> sent = new ArrayList<>();
        sent.add(submit("hospital-a", changes(card), observation("o0", patient)).getString("change"));
        // Wait until the clinic has received the first change to the medical section. Otherwise both organizations
        // would try to create that section. One of the two changes would then be rejected and resubmitted under an id
        // that this test does not know.
        await().atMost(TIMEOUT)
                .untilAsserted(
                        () -> assertThat(section("clinic", card, "medical")).hasSize(1));
        for (int i = 1; i < 10; i++) {
            String author = i % 2 == 0 ? "hospital-a" : "clinic";
            sent.add(
                    submit(author, changes(card), observation("o" + i, patient)).getString("change"));
        }
        eventually(() -> assertThat(section("clinic", card, "medical")).hasSize(10));

        consortium.stop(first);
        sent.add(submit("clinic", changes(card), observation("last", patient)).getString("change"));

        for (String change : sent) {
            committed("clinic", change);
        }
        assertThat(execute("SELECT count(*) FROM %s.faults;".formatted(schema("clinic"))))
                .isEqualTo("0");
        assertThat(execute(BEHIND.formatted(schema("clinic")))).isEqualTo("0");
    }

    @Test
    void replicaSendsChangeThatAnotherReplicaLeftUnsent() throws Exception {
        String card = open(UUID.randomUUID().toString());

        ProposalOutbox.OutboxRecord unsent = consortium.signWithoutSending(
                "hospital-a",
                InMemoryConsortium.change(
                        new CardId(card), InMemoryConsortium.entry("Observation", "left", "\"status\":\"final\"")));

        eventually(() -> committed("hospital-a", unsent.change().hex()));
    }

    private String schema(String organization) {
        return stores.get(new OrganizationId(organization))
                .postgres()
                .orElseThrow()
                .schema();
    }

    private String execute(String sql) {
        return postgres.server().execute(PostgresTestServer.DATABASE, sql);
    }
}
