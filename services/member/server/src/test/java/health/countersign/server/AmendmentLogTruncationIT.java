package health.countersign.server;

import static health.countersign.processes.Eventually.await;
import static health.countersign.processes.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.consortium.amendment.AmendmentBuilder;
import health.countersign.consortium.amendment.AmendmentFile;
import health.countersign.consortium.amendment.ConsortiumHistory;
import health.countersign.consortium.amendment.OfflineAmendmentSigner;
import health.countersign.domain.Amendment;
import health.countersign.domain.CanonicalJson;
import health.countersign.domain.Event.AmendmentSigned;
import health.countersign.domain.OrganizationId;
import health.countersign.embedded.broker.BrokerDiskSnapshot;
import health.countersign.ledger.Ed25519;
import health.countersign.platform.log.KafkaSettings;
import health.countersign.platform.log.LogContents;
import health.countersign.platform.log.RetentionSimulator;
import health.countersign.platform.log.Topic;
import health.countersign.platform.log.TopicLane;
import health.countersign.processes.LongRunning;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that an acknowledged amendment is published again after Kafka has lost it. */
@LongRunning
class AmendmentLogTruncationIT {
    private static final String OWN = "hospital-a";

    @TempDir
    private Path directory;

    @AutoClose
    private EmbeddedConsortium consortium;

    private Amendment amendment;

    @BeforeEach
    void start() throws Exception {
        consortium = EmbeddedConsortium.withoutFeatures(directory);
        consortium.start(OWN);
        amendment = signedAmendment();
    }

    @Test
    void republishesAmendmentThatKafkaLostBeforeAnyConsumerReadIt() throws Exception {
        BrokerDiskSnapshot before = consortium.brokerDisk();
        blockConsumers();
        submitAmendment();

        consortium.restartBroker(before);

        awaitAmendmentInKafka();
    }

    @Test
    void republishesAmendmentAfterKafkaLostTheReadersPosition() throws Exception {
        submitAmendment();
        awaitAmendmentInKafka();

        RetentionSimulator.overtakeReaders(
                KafkaSettings.at(consortium.broker.bootstrapServers()), new TopicLane(Topic.CONSORTIUM, 0));

        awaitAmendmentInKafka();
    }

    private void submitAmendment() {
        JsonObject body = new JsonObject(CanonicalJson.text(amendment.tree()));
        assertThat(await(consortium.post(OWN, "/v1/consortium/amendments", body))
                        .statusCode())
                .isEqualTo(200);
    }

    private void awaitAmendmentInKafka() {
        eventually(() -> assertThat(LogContents.events(consortium.log, Topic.CONSORTIUM, 1))
                .contains(new AmendmentSigned(amendment)));
    }

    /** Leaves a Kafka transaction open, which hides all later records of the topic from its consumers. */
    private void blockConsumers() throws Exception {
        Map<String, Object> config =
                Map.of("bootstrap.servers", consortium.broker.bootstrapServers(), "transactional.id", "blocker");
        var producer = new KafkaProducer<>(config, new StringSerializer(), new StringSerializer());
        try {
            producer.initTransactions();
            producer.beginTransaction();
            producer.send(new ProducerRecord<>(Topic.CONSORTIUM.wire(), 0, "", ""))
                    .get();
        } finally {
            // A graceful close would abort the transaction.
            producer.close(Duration.ZERO);
        }
    }

    private Amendment signedAmendment() throws IOException {
        ConsortiumHistory history =
                ConsortiumHistory.of(consortium.foundingResult.consortium(), List.of(), Ed25519.preferred());
        Path offline = directory.resolve("consortium/offline").resolve(OWN);
        return new OfflineAmendmentSigner(new OrganizationId(OWN), offline, Ed25519.preferred())
                .sign(new AmendmentFile(history, new AmendmentBuilder(history.latest()).build(), Optional.empty()))
                .amendment();
    }
}
