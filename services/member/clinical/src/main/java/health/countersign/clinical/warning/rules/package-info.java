/**
 * Computes clinical warnings from one patient's reconciled record: allergies, duplicate orders, impossible quantities
 * and emergency vital signs. Start with {@link health.countersign.clinical.warning.rules.WarningEvaluator}.
 */
package health.countersign.clinical.warning.rules;
