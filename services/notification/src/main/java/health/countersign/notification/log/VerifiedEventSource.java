package health.countersign.notification.log;

import health.countersign.notification.event.VerifiedEvent;
import health.countersign.platform.log.RecordBatch;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.List;

/**
 * Converts polled Kafka records into verified events. New signing keys are announced in amendments to the consortium
 * document. Kafka does not order records across topics, so an event can arrive before its signing key is known. If
 * verification fails, this class therefore reads all amendments and tries again.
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
