/**
 * Merges the topics of a lane into one order, and emits each lifecycle step of a change once. Start with {@code
 * LaneEventSequencer}.
 */
package health.countersign.notification.ordering;
