package health.countersign.insurance;

import health.countersign.rules.RuleSet;
import health.countersign.rules.RuleSettings;
import health.countersign.rules.rule.SharedRuleCatalog;

/**
 * The rules by which an insurer reviews proposed changes. A claim must refer to committed treatments and bill each only
 * once. A payment must pay a known claim. The insurer also checks its own claim responses before submitting them, with
 * the rules that the other members will apply. It is not allowed to read the medical section. It therefore verifies
 * treatments through citations, which are disclosed fields with a Merkle proof.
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
