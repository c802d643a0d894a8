/**
 * Kafka access control. Each component of each organization has its own Kafka principal. This package computes the list
 * of ACLs that the principals need, as a plain value that can be printed. Applying the list to a cluster adds the
 * missing ACLs and removes the unlisted ones.
 */
package health.countersign.platform.access;
