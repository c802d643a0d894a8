/**
 * {@code SharedRuleCatalog}, which lists the review rules that several kinds of organization apply, and its rules for
 * patients, references and versions. Its billing rules are in the package {@code rules.billing}.
 */
package health.countersign.rules.rule;
