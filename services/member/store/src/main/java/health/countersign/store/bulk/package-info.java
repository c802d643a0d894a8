/** Stores Bulk Data export jobs, and the Groups of patients that they export. */
package health.countersign.store.bulk;
