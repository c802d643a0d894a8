/**
 * Loads the claims, responses and payments of one patient that a caller may see, and tells which lists a claim is on.
 * Accounts and prior authorizations build on them.
 */
package health.countersign.claims.patient;
