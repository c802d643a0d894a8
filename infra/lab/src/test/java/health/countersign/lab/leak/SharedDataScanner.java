package health.countersign.lab.leak;

import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.ledger.Ledger;
import health.countersign.ledger.Transaction;
import health.countersign.platform.log.LogContents;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/** Searches the data that all members can read: the records of all topics and the transactions of the ledger. */
public final class SharedDataScanner {
    private SharedDataScanner() {}

    /** Returns the names of the Kafka topics in which a record contains a canary (a unique marker value). */
    public static Set<String> inTopics(CanaryScanner scanner, String kafka) {
        Set<String> found = new HashSet<>();
        visitTopics(kafka, (topic, bytes) -> scanner.find(bytes).ifPresent(canary -> found.add(topic)));
        return found;
    }

    /** Passes the key, the value and the headers of each Kafka record to the visitor, with the name of its topic. */
    public static void visitTopics(String kafka, BiConsumer<String, byte[]> visitor) {
        var records = LogContents.records(Map.of("bootstrap.servers", kafka), topic -> true);
        assertThat(records).isNotEmpty();
        records.forEach(record ->
                parts(record).filter(Objects::nonNull).forEach(bytes -> visitor.accept(record.topic(), bytes)));
    }

    private static Stream<byte[]> parts(ConsumerRecord<byte[], byte[]> record) {
        Stream<byte[]> headers = Stream.of(record.headers().toArray()).map(header -> header.value());
        return Stream.concat(Stream.of(record.key(), record.value()), headers);
    }

    /** Returns the ids of the ledger transactions that contain a canary (a unique marker value). */
    public static Set<String> onLedger(CanaryScanner scanner, Ledger ledger) {
        Set<String> found = new HashSet<>();
        visitLedger(ledger, tx -> scanner.find(tx.bytes()).ifPresent(canary -> found.add(tx.id())));
        return found;
    }

    /** Passes each transaction of the ledger to the visitor. */
    public static void visitLedger(Ledger ledger, Consumer<Transaction> visitor) {
        Optional<Ledger.Block> block = ledger.block(1).await();
        for (long height = 2; block.isPresent(); height++) {
            block.get().transactions().forEach(visitor);
            block = ledger.block(height).await();
        }
    }
}
