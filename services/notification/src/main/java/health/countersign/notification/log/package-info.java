/**
 * Reads notifications from the Kafka event log. The latest notifications are held in memory, and older ones are reread
 * on demand. The main class is {@code NotificationPipeline}.
 */
package health.countersign.notification.log;
