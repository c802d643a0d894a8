/** Reads the event log: the latest notifications into memory, older ones again when somebody asks. Begin with {@code
 * Narration}. */
package health.countersign.notification.log;
