/**
 * Computes clinical warnings from one patient's reconciled record: allergies, duplicate orders, impossible quantities
 * and emergency vital signs. Start with {@link health.countersign.chart.warning.WarningEvaluator}.
 */
package health.countersign.chart.warning;
