package health.countersign.platform.log;

import health.countersign.domain.Event;
import io.vertx.core.Future;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.common.TopicPartition;

/** One lane of one topic: within it, and only within it, records have an order. */
public record TopicLane(Topic topic, int lane) {
    public Position at(long offset) {
        return new Position(topic, lane, offset);
    }

    /** Whether an event may stand here: one that says that it is of another lane was copied by somebody. */
    public boolean isPlaceOf(Event event) {
        OptionalInt stated = event.statedLane();
        return stated.isEmpty() || stated.getAsInt() == lane;
    }

    /** Every lane of these topics. */
    public static Set<TopicLane> all(Collection<Topic> topics, int lanes) {
        return topics.stream()
                .flatMap(topic -> IntStream.range(0, lanes).mapToObj(lane -> new TopicLane(topic, lane)))
                .collect(Collectors.toUnmodifiableSet());
    }

    TopicPartition partition() {
        return new TopicPartition(topic.wire(), lane);
    }

    static Set<TopicPartition> partitions(Set<TopicLane> lanes) {
        return lanes.stream().map(TopicLane::partition).collect(Collectors.toSet());
    }

    /** Those of these lanes for which, with their offset, the answer is yes. */
    static Future<Set<TopicLane>> where(
            Map<TopicLane, Long> offsets, BiFunction<TopicLane, Long, Future<Boolean>> question) {
        Map<TopicLane, Future<Boolean>> answers = new HashMap<>();
        offsets.forEach((lane, offset) -> answers.put(lane, question.apply(lane, offset)));
        return Future.all(List.copyOf(answers.values()))
                .map(all -> answers.keySet().stream()
                        .filter(lane -> answers.get(lane).result())
                        .collect(Collectors.toSet()));
    }

    static TopicLane of(TopicPartition partition) {
        return new TopicLane(Topic.of(partition.topic()).orElseThrow(), partition.partition());
    }

    @Override
    public String toString() {
        return topic.wire() + "/" + lane;
    }
}
