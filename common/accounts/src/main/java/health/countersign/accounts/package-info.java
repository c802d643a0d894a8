/**
 * Derives the state of claims, account balances and prior authorizations from a patient's FHIR resources. The packages
 * perform no I/O, so every member derives the same result from the same record.
 */
package health.countersign.accounts;
