/** The execution of an organization's work: store access off the event loop, periodic tasks and waiting requests. */
package health.countersign.member.runtime;
