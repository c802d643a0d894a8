/** Copies the read model and the access audit log to and from a backup, row by row and on either database. */
package health.countersign.store.backup;
