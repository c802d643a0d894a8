/** Computes clinical warnings for one caller, and delivers them through the REST API and in write responses. */
package health.countersign.clinical.warning;
