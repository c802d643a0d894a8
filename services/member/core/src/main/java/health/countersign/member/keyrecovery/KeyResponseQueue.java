package health.countersign.member.keyrecovery;

import health.countersign.domain.KeyRequest;
import health.countersign.domain.OrganizationId;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Responds to key requests one at a time, because a response can hold megabytes. An organization that has lost its data
 * sends thousands of requests, so the requesters take turns. The queue holds at most one request for each card, section
 * and requester, so repeated requests add no work. Confined to one event loop.
 */
final class KeyResponseQueue {
    private static final Logger LOG = LoggerFactory.getLogger(KeyResponseQueue.class);

    private final Vertx vertx;
    private final Function<KeyRequest, Future<?>> responder;
    private final Map<KeyRequestRecordKey, Long> timers = new HashMap<>();

    /** The requests that are due, by requester. The first requester has the next turn. */
    private final Map<OrganizationId, Map<KeyRequestRecordKey, KeyRequest>> due = new LinkedHashMap<>();

    private boolean responding;
    private boolean stopped;

    KeyResponseQueue(Vertx vertx, Function<KeyRequest, Future<?>> responder) {
        this.vertx = vertx;
        this.responder = responder;
    }

    /** Queues a request. If an earlier request for the same data is queued, the new one takes its position. */
    void add(KeyRequest request) {
        dueFrom(request.reader()).put(KeyRequestRecordKey.of(request), request);
        respondToNext();
    }

    /** Queues a request after a delay. If an earlier request for the same data is queued, it is replaced at once. */
    void addAfter(long delayMillis, KeyRequest request) {
        KeyRequestRecordKey key = KeyRequestRecordKey.of(request);
        if (dueFrom(key.reader()).replace(key, request) == null) {
            cancel(key);
            timers.put(key, vertx.setTimer(delayMillis, fired -> {
                timers.remove(key);
                add(request);
            }));
        }
    }

    /** Drops a request, unless its response has already begun. */
    void cancel(KeyRequestRecordKey key) {
        Optional.ofNullable(due.get(key.reader())).ifPresent(requests -> requests.remove(key));
        Long timer = timers.remove(key);
        if (timer != null) {
            vertx.cancelTimer(timer);
        }
    }

    /** Starts no further responses. The requesters repeat their requests. */
    void stop() {
        stopped = true;
        timers.values().forEach(vertx::cancelTimer);
    }

    private Map<KeyRequestRecordKey, KeyRequest> dueFrom(OrganizationId requester) {
        return due.computeIfAbsent(requester, first -> new LinkedHashMap<>());
    }

    private void respondToNext() {
        due.values().removeIf(Map::isEmpty);
        if (responding || stopped || due.isEmpty()) {
            return;
        }
        responding = true;
        Map<KeyRequestRecordKey, KeyRequest> requests =
                due.remove(due.keySet().iterator().next());
        KeyRequest request = requests.remove(requests.keySet().iterator().next());
        due.put(request.reader(), requests);
        Future.succeededFuture(request).compose(responder::apply).onComplete(ended -> {
            if (ended.failed()) {
                LOG.atInfo()
                        .addKeyValue("failure", ended.cause().getClass().getSimpleName())
                        .log("failed to send encryption keys to an organization that requested them;"
                                + " it will request them again");
            }
            // Responses that fail at once would otherwise deepen the call stack with each queued request.
            vertx.runOnContext(v -> {
                responding = false;
                respondToNext();
            });
        });
    }
}
