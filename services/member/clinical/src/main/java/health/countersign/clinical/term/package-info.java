/** Suggests the coded terms that an organization's records use, without disclosing any patient's data. */
package health.countersign.clinical.term;
