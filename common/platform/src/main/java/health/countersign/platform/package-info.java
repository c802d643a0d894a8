/**
 * The infrastructure that all services share: launcher, settings, the Kafka event log, event codec, HTTP problems,
 * authentication, health, metrics and logging. This module contains no business logic. It transports events in order
 * and without loss. Kafka client types stay inside this module.
 */
package health.countersign.platform;
