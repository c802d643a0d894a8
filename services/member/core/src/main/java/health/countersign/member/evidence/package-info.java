/** Stores and reads the evidence of prior authorization requests, which only the requester and the payer decrypt. */
package health.countersign.member.evidence;
