/**
 * The ledger writer. It takes signed transactions from Kafka and posts their exact bytes to the ledger. Only the ledger
 * decides what is committed: the writer reads and verifies every lane, as all organizations do. It reports each commit
 * in the {@code outcomes} topic, regardless of who posted it.
 */
package health.countersign.validator.writer;
