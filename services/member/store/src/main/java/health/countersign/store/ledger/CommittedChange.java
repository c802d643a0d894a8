package health.countersign.store.ledger;

import health.countersign.domain.EndorsedChange;
import health.countersign.domain.LedgerTransactionPosition;

/**
 * A valid change on the ledger.
 *
 * @param place the change's index within its ledger transaction
 */
public record CommittedChange(EndorsedChange evidence, LedgerTransactionPosition position, int place) {}
