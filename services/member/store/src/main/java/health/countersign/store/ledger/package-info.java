/**
 * The tables that mirror the ledger: lanes, cards, committed changes, versions of the consortium document, and section
 * keys.
 */
package health.countersign.store.ledger;
