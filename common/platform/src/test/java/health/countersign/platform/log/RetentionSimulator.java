package health.countersign.platform.log;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;

/** Simulates that Kafka's retention overtakes the readers of a partition, as after a disconnection of many days. */
public final class RetentionSimulator {
    private RetentionSimulator() {}

    /** Appends a record that no reader can see, because its transaction is open, and then deletes all records. */
    public static void overtakeReaders(KafkaSettings kafka, TopicLane lane)
            throws ExecutionException, InterruptedException {
        Map<String, Object> config = new HashMap<>(kafka.common());
        config.put("transactional.id", "retention");
        try (var producer = new KafkaProducer<>(config, new StringSerializer(), new StringSerializer());
                Admin admin = Admin.create(kafka.common())) {
            producer.initTransactions();
            producer.beginTransaction();
            producer.send(new ProducerRecord<>(lane.topic().wire(), lane.lane(), "", ""))
                    .get();
            admin.deleteRecords(Map.of(lane.partition(), RecordsToDelete.beforeOffset(-1)))
                    .all()
                    .get();
            producer.abortTransaction();
        }
    }
}
