/** Finds the person that a resource is about, in order to determine the card on which the resource belongs. */
package health.countersign.fhirapi.person;
