/**
 * Lists the receivables and the unbilled visits across patients, and maintains the index behind those lists and the
 * list of prior authorizations.
 */
package health.countersign.claims.receivable;
