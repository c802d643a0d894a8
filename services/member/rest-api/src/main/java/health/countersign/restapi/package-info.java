/**
 * The HTTP endpoints of every organization's service: submitting changes, reading cards and proposals, and requesting
 * citations (proofs of committed entries).
 */
package health.countersign.restapi;
