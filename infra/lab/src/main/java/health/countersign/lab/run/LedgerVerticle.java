package health.countersign.lab.run;

import health.countersign.embedded.ledger.EmbeddedLedgerNode;
import health.countersign.ledger.Ed25519;
import health.countersign.platform.operations.WorkCounter;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;

/** Runs the local ledger node as a program with health checks and metrics. */
final class LedgerVerticle extends VerticleBase {
    private final LedgerProgramSettings settings;
    private EmbeddedLedgerNode node;

    LedgerVerticle(LedgerProgramSettings settings) {
        this.settings = settings;
    }

    @Override
    public Future<?> start() {
        return EmbeddedLedgerNode.start(vertx, settings.ledger(), Ed25519.preferred())
                .onSuccess(started -> {
                    node = started;
                    node.onRequest(WorkCounter.HTTP_REQUESTS::increment);
                });
    }

    @Override
    public Future<?> stop() {
        return node == null ? Future.succeededFuture() : node.close();
    }
}
