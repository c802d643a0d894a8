/**
 * Relates the entries of one patient's record when it is read: which describe one fact, which still count, and where
 * they disagree. The record page does the same in its {@code reconcile} modules.
 */
package health.countersign.chart.reconcile;
