package health.countersign.platform.log;

import java.util.Map;

/** Records between the wanted positions and the oldest that the log still has are gone. */
public final class PositionsLostException extends RuntimeException {

    PositionsLostException(Map<TopicLane, Long> oldest) {
        super("Kafka has deleted the next records; the oldest that are left: " + oldest);
    }
}
