/** Saves the data of a fault injection run to files, against which the invariants are then checked. */
package health.countersign.faults.evidence;
