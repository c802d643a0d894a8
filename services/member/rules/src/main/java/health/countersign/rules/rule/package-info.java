/** The review rules that several kinds of organization apply. {@code SharedRuleCatalog} lists them. */
package health.countersign.rules.rule;
