package health.countersign.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.domain.Event;
import health.countersign.platform.access.AccessPlan;
import health.countersign.platform.access.Principal.Component;
import health.countersign.platform.log.KafkaSettings;
import health.countersign.platform.log.Topic;
import health.countersign.platform.log.TopicSpec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests that the documentation of topics and ACLs matches their definitions in the code. */
class DocumentsTest {
    private static final Path TOPICS_PAGE = Path.of("../../docs/operations/reference.md");

    @Test
    void topicTableMatchesThePlans() throws IOException {
        String page = Files.readString(TOPICS_PAGE);

        assertThat(Stream.of(Topic.values()).map(DocumentsTest::row))
                .allSatisfy(row -> assertThat(page).contains(row));
    }

    @Test
    void topicTableListsEachEventUnderItsTopic() throws IOException {
        List<String> lines = Files.readAllLines(TOPICS_PAGE);

        for (Topic topic : Topic.values()) {
            for (Class<? extends Event> event : topic.events()) {
                assertThat(lines)
                        .anyMatch(line ->
                                line.startsWith("| `" + topic.wire() + "`") && line.contains(event.getSimpleName()));
            }
        }
    }

    private static String row(Topic topic) {
        return "| `%s` | %s | %s | %s | %s |"
                .formatted(
                        topic.wire(),
                        retention(topic),
                        access(topic, Component.MEMBER),
                        access(topic, Component.VALIDATOR),
                        access(topic, Component.NOTIFICATION));
    }

    private static String access(Topic topic, Component component) {
        boolean reads = AccessPlan.reads(component).contains(topic);
        boolean writes = AccessPlan.writes(component).contains(topic);
        if (writes) {
            return reads ? "read, **write**" : "**write**";
        }
        return reads ? "read" : "–";
    }

    private static String retention(Topic topic) {
        KafkaSettings settings = KafkaSettings.at("127.0.0.1:9092");
        TopicSpec plan = TopicSpec.of(settings, 1).stream()
                .filter(each -> each.topic() == topic)
                .findFirst()
                .orElseThrow();
        if (plan.config().get("cleanup.policy").equals("compact")) {
            return "compacted";
        }
        long millis = Long.parseLong(plan.config().get("retention.ms"));
        return millis < 0 ? "forever" : Duration.ofMillis(millis).toDays() + " days";
    }
}
