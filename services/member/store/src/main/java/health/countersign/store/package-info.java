/**
 * An organization's read model and audit log, in SQLite or PostgreSQL. One writer thread groups work into transactions;
 * any number of threads read.
 */
package health.countersign.store;
