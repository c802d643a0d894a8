/**
 * Imports claims from billing offices in the X12 formats 837P and 837I, version 5010. Each claim becomes a FHIR Claim
 * that references the billed visits. The sender gets a 999 acknowledgment for the file and a 277CA acknowledgment for
 * the claims. An 835 remittance advice follows once the insurer has responded.
 */
package health.countersign.gateway.x12;
