/** Loads the part of a patient's record that a caller may read, in the form in which it is reconciled. */
package health.countersign.clinical.record;
