/**
 * Access to the ledger, the append-only store that all organizations share. The package defines the ledger's interface
 * and implements it for BigchainDB. It also builds and signs transactions, and verifies whole lanes. BigchainDB's
 * concepts do not leak into other modules. Data from a ledger node is not trusted until it is verified here.
 */
package health.countersign.ledger;
