/** Keeps the organization's provider directory available to all members. */
package health.countersign.member.directory;
