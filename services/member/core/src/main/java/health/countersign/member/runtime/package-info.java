/**
 * Runtime infrastructure of an organization's service. It runs database access off the event loop, and lets requests
 * wait for updates.
 */
package health.countersign.member.runtime;
