/**
 * The service of an insurer, which owns coverage, adjudication and explanations of benefit. It checks claims against
 * the few treatment fields that are disclosed to it, and never reads clinical notes. It does not depend on other
 * services; they communicate only through Kafka.
 */
package health.countersign.insurance;
