/** Keyed hashes of erased patients and entries, which keep a later import from restoring them. */
package health.countersign.store.erased;
