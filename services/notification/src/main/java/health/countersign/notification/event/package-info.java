/** A notification and what it is made from: a fact of the log, its place there, the steps of a change. */
package health.countersign.notification.event;
