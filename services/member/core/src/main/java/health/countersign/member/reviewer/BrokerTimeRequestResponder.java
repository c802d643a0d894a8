package health.countersign.member.reviewer;

import health.countersign.domain.Event.Ticked;
import health.countersign.domain.Event.TimeAsked;
import health.countersign.domain.OrganizationId;
import health.countersign.platform.log.EventLog;
import health.countersign.platform.log.RecordBatch;
import health.countersign.platform.log.Topic;
import io.vertx.core.Future;
import java.time.Instant;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Responds when the validator asks for the current time on the Kafka brokers. The response is a tick, an event that
 * exists only to get a broker timestamp. The validator cannot write ticks itself: they go to the topic for approvals
 * and refusals, to which only members may write. It is harmless if several members respond to the same request.
 */
public record BrokerTimeRequestResponder(OrganizationId self, EventLog log) {
    private static final int FIRST_LANE = 0;
    private static final Logger LOG = LoggerFactory.getLogger(BrokerTimeRequestResponder.class);

    /**
     * Returns the current time on the Kafka brokers. The method writes a dummy event (a tick) and returns the time at
     * which Kafka appended it.
     */
    public Future<Instant> now() {
        return log.appendTime(Topic.ANSWERS, FIRST_LANE, self.value(), List.of(new Ticked(FIRST_LANE)));
    }

    /**
     * Responds to the validator's request for Kafka's current time. If the polled records include such a request, this
     * method writes one clock tick event to Kafka. The future succeeds even if the write fails, because the validator
     * will ask again.
     */
    public Future<Void> onOutcomes(RecordBatch poll) {
        if (poll.events().noneMatch(TimeAsked.class::isInstance)) {
            return Future.succeededFuture();
        }
        return log.append(Topic.ANSWERS, poll.lane(), self.value(), List.of(new Ticked(poll.lane())))
                .<Void>mapEmpty()
                .recover(failure -> {
                    LOG.atDebug()
                            .addKeyValue("lane", poll.lane())
                            .setCause(failure)
                            .log("failed to answer the validator's request for the current Kafka time;"
                                    + " the validator will ask again");
                    return Future.succeededFuture();
                });
    }
}
