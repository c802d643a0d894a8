/**
 * Reports the prior authorizations of a patient, and stores the evidence of requests, which only the requester and the
 * payer decrypt. The package {@code pas} accepts requests from Da Vinci PAS clients.
 */
package health.countersign.claims.authorization;
