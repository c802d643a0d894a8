/** What a FHIR resource means to Countersign: its section, its summary, its citations and its consent terms. */
package health.countersign.rules.resource;
