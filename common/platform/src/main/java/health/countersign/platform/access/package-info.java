/**
 * Kafka access control. Each component of each organization has its own Kafka principal. This package computes the list
 * of ACLs that the principals need. The list can be printed or applied to a cluster. Applying it adds the missing ACLs
 * and removes the unlisted ones.
 */
package health.countersign.platform.access;
