/** Decides which of the organization's stored entries a caller may read and write. */
package health.countersign.member.access;
