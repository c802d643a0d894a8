package health.countersign.notification.log;

import health.countersign.notification.event.VerifiedEvent;
import health.countersign.platform.log.RecordBatch;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.List;

/**
 * Converts polled Kafka records into verified events. Topics are not ordered relative to each other, so an event may
 * arrive before the consortium amendment that introduces its signing key. An event that fails verification is therefore
 * checked again after all amendments have been read.
 */
record VerifiedEventSource(Vertx vertx, EventVerifier verifier, AmendmentReader amendments) {
    Future<List<VerifiedEvent>> events(RecordBatch poll) {
        return verify(poll)
                .compose(result -> result.unverified().isEmpty()
                        ? Future.succeededFuture(result)
                        : amendments.readToEnd().compose(v -> verify(poll)))
                .map(EventVerifier.VerificationResult::finish);
    }

    private Future<EventVerifier.VerificationResult> verify(RecordBatch poll) {
        return vertx.executeBlocking(() -> verifier.verify(poll), false);
    }
}
