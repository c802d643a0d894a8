package health.countersign.validator.writer;

import health.countersign.platform.log.EventConsumer;
import health.countersign.platform.log.EventLog;
import health.countersign.platform.log.LaneHandler;
import health.countersign.platform.log.RecordBatch;
import health.countersign.platform.log.Topic;
import health.countersign.platform.log.TopicLane;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The membership of this process in the consumer group of the {@code batches} topic, which assigns each lane to one
 * ledger writer. The process can leave the group and join it again.
 *
 * <p>Use this class from one Vert.x context only.
 */
public final class WriterGroupMembership {
    private static final String NOT_A_MEMBER = "this process has left the consumer group of the ledger writers";

    private final EventLog log;
    private final String group;
    private final LaneHandler handler;
    private final Set<Promise<Void>> inProgress = new HashSet<>();
    private Optional<Future<EventConsumer>> consumer = Optional.empty();
    private Future<Void> left = Future.succeededFuture();

    WriterGroupMembership(EventLog log, String group, LaneHandler handler) {
        this.log = log;
        this.group = group;
        this.handler = handler;
    }

    /** Joins the group, unless this process is already a member. */
    public Future<Void> join() {
        if (consumer.isEmpty() || consumer.get().failed()) {
            consumer = Optional.of(log.consume(group, Set.of(Topic.BATCHES), this::handle));
        }
        return consumer.get().mapEmpty();
    }

    /**
     * Leaves the group without waiting for the handler. The handler's work continues, but its records count as
     * unprocessed, so the next owner of each lane receives them too.
     */
    public Future<Void> leave() {
        Optional<Future<EventConsumer>> leaving = consumer;
        consumer = Optional.empty();
        leaving.ifPresent(
                joined -> left = joined.compose(EventConsumer::close, neverJoined -> Future.succeededFuture()));
        List.copyOf(inProgress).forEach(handling -> handling.tryFail(NOT_A_MEMBER));
        return leaving.isPresent() ? left : left.otherwiseEmpty();
    }

    /** Returns whether this process has joined the group and has not left it since. */
    public boolean isMember() {
        return consumer.isPresent();
    }

    /** Asks Kafka whether the ledger writer of any other process is in the group. */
    public Future<Boolean> hasOtherMembers() {
        return log.groupSize(group).map(size -> size > (isMember() ? 1 : 0));
    }

    /** Returns the lanes that the group currently assigns to this process. */
    Future<Set<TopicLane>> lanes() {
        return consumer.filter(Future::succeeded)
                .map(joined -> joined.result().lanes())
                .orElseGet(() -> Future.succeededFuture(Set.of()));
    }

    private Future<Void> handle(RecordBatch batch) {
        if (!isMember()) {
            return Future.failedFuture(NOT_A_MEMBER);
        }
        Future<Void> work = handler.handle(batch);
        Promise<Void> handling = Promise.promise();
        inProgress.add(handling);
        work.onComplete(handling::tryComplete, handling::tryFail);
        return handling.future().onComplete(ended -> inProgress.remove(handling));
    }
}
