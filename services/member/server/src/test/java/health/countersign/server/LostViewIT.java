package health.countersign.server;

import static health.countersign.processes.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.domain.OrganizationId;
import health.countersign.platform.log.Topic;
import health.countersign.processes.LongRunning;
import java.sql.Connection;
import java.sql.Statement;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.sqlite.SQLiteDataSource;

/**
 * Tests recovery after Kafka and one organization's database are lost, while the ledger and the other organizations
 * survive.
 */
@LongRunning
class LostViewIT extends MemberApiTestBase {
    private static final String LOST = "hospital-b";

    @Test
    void recoversContentFromOtherMembersAndCanWriteAgain() throws Exception {
        String card = open(patient);
        for (String id : List.of("o1", "o2")) {
            commit("hospital-a", card, observation(id, patient));
        }
        consortium.stopValidator();
        consortium.stopMembers();
        deleteView(LOST);
        clearOutbox();

        consortium.loseKafka();

        eventually(() -> {
            assertThat(section(LOST, card, "medical")).hasSize(2);
            assertThat(section(LOST, card, "identity")).hasSize(1);
        });
        commit(LOST, card, observation("o3", patient));
        assertThat(read(LOST, "/fhir/Observation?patient=" + patient).getInteger("total"))
                .isEqualTo(3);
        assertThat(loggedEvents(Topic.KEYS)).isNotEmpty();
    }

    /**
     * Empties the outbox table of hospital A, so that the hospital cannot resend its changes. This simulates what
     * happens in production, where changes are deleted from the outbox some time after they are committed.
     */
    private static void clearOutbox() throws Exception {
        SQLiteDataSource source = new SQLiteDataSource();
        source.setUrl("jdbc:sqlite:" + EmbeddedConsortium.file(directory, new OrganizationId("hospital-a")));
        try (Connection connection = source.getConnection();
                Statement statement = connection.createStatement()) {
            statement.executeUpdate("DELETE FROM outbox");
        }
    }
}
