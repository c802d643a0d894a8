/**
 * Extracts the information that Countersign needs from a FHIR resource.
 *
 * <ul>
 *   <li>The card section in which to store the resource
 *   <li>The resource's patient, encounter, code and time
 *   <li>For a Claim, the billed treatments that require proof
 *   <li>For a Consent, the access that it grants
 * </ul>
 */
package health.countersign.rules.resource;
