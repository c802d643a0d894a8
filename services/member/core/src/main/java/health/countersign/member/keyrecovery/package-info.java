/**
 * Recovers missing section keys and content from other organizations. Keys can be missing because they never arrived or
 * were lost with the database. Content can be missing because Kafka no longer retains it. An organization requests the
 * missing data, and another organization with access to the same section responds.
 */
package health.countersign.member.keyrecovery;
