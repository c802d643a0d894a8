/**
 * Runtime infrastructure of an organization's service: database access off the event loop, periodic tasks, and requests
 * that wait for updates.
 */
package health.countersign.member.runtime;
