package health.countersign.store.ledger;

import health.countersign.domain.EndorsedChange;
import health.countersign.domain.LedgerPosition;

/**
 * A valid change on the ledger.
 *
 * @param place the change's index within its ledger transaction
 */
public record CommittedChange(EndorsedChange evidence, LedgerPosition position, int place) {}
