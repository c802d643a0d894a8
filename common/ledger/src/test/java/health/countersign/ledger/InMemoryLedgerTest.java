package health.countersign.ledger;

import io.vertx.core.Vertx;
import org.junit.jupiter.api.AutoClose;

class InMemoryLedgerTest extends LedgerContract {

    @AutoClose
    private static final Vertx VERTX = Vertx.vertx();

    private static final InMemoryLedger LEDGER = new InMemoryLedger(Ed25519.preferred());

    @Override
    protected Ledger ledger() {
        return LEDGER;
    }

    @Override
    protected Vertx vertx() {
        return VERTX;
    }
}
