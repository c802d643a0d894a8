package health.countersign.member;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import health.countersign.domain.OrganizationId;
import health.countersign.platform.log.Topic;
import health.countersign.processes.LongCampaign;
import io.vertx.core.json.JsonObject;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.Statement;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.sqlite.SQLiteDataSource;

/** Kafka and one organization's read model are gone; the ledger and the other organizations are there. */
@LongCampaign
class LostViewIT extends Ward {
    private static final OrganizationId LOST = new OrganizationId("hospital-b");

    @Test
    void whatOthersHaveComesBackAndTheSectionsCanBeWritten() throws Exception {
        String patient = UUID.randomUUID().toString();
        String card = open(patient);
        for (String id : List.of("o1", "o2")) {
            JsonObject proposed = submit("hospital-a", changes(card), observation(id, patient));
            assertThat(proposal("hospital-a", proposed.getString("change")).getString("state"))
                    .isEqualTo("committed");
        }
        laptop.stopValidator();
        laptop.stopMembers();
        deleteView();
        forgetWhatIsSettled();

        laptop.loseKafka();

        await().atMost(PATIENCE).untilAsserted(() -> {
            assertThat(section(LOST.value(), card, "medical")).hasSize(2);
            assertThat(section(LOST.value(), card, "identity")).hasSize(1);
        });
        JsonObject own = submit(LOST.value(), changes(card), observation("o3", patient));
        assertThat(proposal(LOST.value(), own.getString("change")).getString("state"))
                .isEqualTo("committed");
        assertThat(Laptop.await(laptop.get(LOST.value(), LOST.value(), "/fhir/Observation?patient=" + patient))
                        .bodyAsJsonObject()
                        .getInteger("total"))
                .isEqualTo(3);
        assertThat(logged(Topic.KEYS)).isNotEmpty();
    }

    /** The author says again only what was committed lately; this was long ago. */
    private static void forgetWhatIsSettled() throws Exception {
        SQLiteDataSource source = new SQLiteDataSource();
        source.setUrl("jdbc:sqlite:" + Laptop.file(directory, new OrganizationId("hospital-a")));
        try (Connection connection = source.getConnection();
                Statement statement = connection.createStatement()) {
            statement.executeUpdate("DELETE FROM outbox");
        }
    }

    private static void deleteView() throws Exception {
        Path view = Laptop.file(directory, LOST);
        try (Stream<Path> files = Files.list(view.getParent())) {
            for (Path file : files.filter(each -> each.getFileName().toString().startsWith("view.db"))
                    .toList()) {
                Files.delete(file);
            }
        }
    }
}
