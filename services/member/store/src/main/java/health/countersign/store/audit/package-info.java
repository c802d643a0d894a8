/** The access audit log, which is stored separately from the read model. */
package health.countersign.store.audit;
