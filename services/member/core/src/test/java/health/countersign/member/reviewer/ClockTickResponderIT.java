package health.countersign.member.reviewer;

import static health.countersign.processes.Eventually.await;
import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.domain.Event;
import health.countersign.domain.Event.Ticked;
import health.countersign.domain.Event.TimeAsked;
import health.countersign.domain.OrganizationId;
import health.countersign.embedded.broker.BrokerSettings;
import health.countersign.embedded.broker.EmbeddedBroker;
import health.countersign.platform.log.DecodedKafkaRecord;
import health.countersign.platform.log.EventLog;
import health.countersign.platform.log.KafkaSettings;
import health.countersign.platform.log.LogContents;
import health.countersign.platform.log.RecordBatch;
import health.countersign.platform.log.Topic;
import health.countersign.platform.log.TopicLane;
import health.countersign.platform.log.Topics;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.vertx.core.Vertx;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ClockTickResponderIT {
    private static final int LANES = 2;

    @TempDir
    private Path directory;

    @Test
    void appendsOneTickPerPollThatRequestsTime() {
        Vertx vertx = Vertx.vertx();
        try (EmbeddedBroker broker = EmbeddedBroker.start(BrokerSettings.in(directory))) {
            KafkaSettings kafka = KafkaSettings.at(broker.bootstrapServers());
            await(Topics.create(vertx, kafka, LANES));
            EventLog log = EventLog.open(vertx, kafka, new SimpleMeterRegistry());
            BrokerTimeRequestResponder responder = new BrokerTimeRequestResponder(new OrganizationId("clinic"), log);

            await(responder.onOutcomes(poll(new TimeAsked(1), new TimeAsked(1))));
            await(responder.onOutcomes(poll()));

            assertThat(LogContents.events(log, Topic.ANSWERS, LANES)).containsExactly(new Ticked(1));
            await(log.close());
        } finally {
            await(vertx.close());
        }
    }

    private static RecordBatch poll(Event... events) {
        List<DecodedKafkaRecord> records = Stream.of(events)
                .map(event ->
                        new DecodedKafkaRecord(new TopicLane(Topic.OUTCOMES, 1).at(0), Instant.EPOCH, List.of(event)))
                .toList();
        return new RecordBatch(Topic.OUTCOMES, 1, records);
    }
}
