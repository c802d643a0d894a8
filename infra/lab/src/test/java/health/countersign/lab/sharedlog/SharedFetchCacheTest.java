package health.countersign.lab.sharedlog;

import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.platform.log.KafkaSettings;
import health.countersign.platform.log.Topic;
import java.util.Set;
import java.util.concurrent.Semaphore;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;

class SharedFetchCacheTest {
    /**
     * Consumers that have no assigned lanes must not start the cache. Such consumers are common: the members of a
     * consumer group have no lanes right after startup, and some never get any.
     */
    @Test
    void consumersWithoutLanesDoNotStartTheCache() {
        Semaphore first = new Semaphore(0);
        Semaphore second = new Semaphore(0);
        SharedFetchCache cache = new SharedFetchCache(KafkaSettings.at("localhost:1"));

        assertThat(cache.subscribe(first, Set.of())).isFalse();
        assertThat(cache.subscribe(second, Set.of())).isFalse();
        assertThat(cache.subscribe(first, Set.of(new TopicPartition(Topic.ANSWERS.wire(), 0))))
                .isFalse();
    }
}
