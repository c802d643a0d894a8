package health.countersign.member.runtime;

import io.vertx.core.Future;

/**
 * Brings the read model up to date with the ledger. Use it when the event log reports a commit that the read model may
 * not have yet.
 */
@FunctionalInterface
public interface LedgerCatchUpTrigger {
    /**
     * Returns a future that succeeds when the read model has everything that the ledger currently holds for a lane. It
     * fails if that cannot be determined.
     */
    Future<Void> catchUp(int lane);
}
