/**
 * One organization's gateway for formats other than FHIR. Each message is stored in a journal, then acknowledged, and
 * later delivered to the organization's own FHIR server. The gateway has no access to Kafka or the ledger.
 */
package health.countersign.gateway;
