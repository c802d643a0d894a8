/**
 * Claims as billing offices send them: X12 837P and 837I, version 5010. Each claim of a file becomes a FHIR Claim that
 * names its visits. The sender gets a 999 and a 277CA, and an 835 when the insurer has answered.
 */
package health.countersign.gateway.x12;
