/**
 * The gateway of one organization for formats other than FHIR. It keeps each message in a journal before it answers,
 * and delivers it to the organization's own FHIR server later. It knows neither Kafka nor the ledger.
 */
package health.countersign.gateway;
