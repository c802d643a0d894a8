/**
 * Recovers data that an organization may read but does not have. Keys may never have arrived or may have been lost with
 * the read model, and Kafka may no longer retain a change's content. The organization sends a request, and another
 * reader of the section responds.
 */
package health.countersign.member.keyrecovery;
