/** Checks the invariants of a fault injection run, using only the files that the run saved and none of the services. */
package health.countersign.faults.invariant;
