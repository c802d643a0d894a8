package health.countersign.insurance;

import health.countersign.rules.RuleSet;
import health.countersign.rules.RuleSettings;
import health.countersign.rules.rule.SharedRuleCatalog;

/**
 * The rules by which an insurer reviews proposed changes. A claim must refer to committed treatments and bill each only
 * once. A payment must pay a known claim. Before submitting its own claim responses, the insurer applies the rules that
 * the other members will apply. It cannot read the medical section, so it verifies treatments through citations
 * (disclosed fields with a Merkle proof).
 */
public final class InsuranceRules {
    private InsuranceRules() {}

    /** Returns the rule set of an insurer. */
    public static RuleSet ruleSet(RuleSettings settings) {
        return RuleSet.of(
                settings,
                SharedRuleCatalog.forEveryEntry(),
                SharedRuleCatalog.forClaims(settings),
                SharedRuleCatalog.forPayments(settings),
                SharedRuleCatalog.forClaimResponses(settings));
    }
}
