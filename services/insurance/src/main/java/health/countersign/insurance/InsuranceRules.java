package health.countersign.insurance;

import health.countersign.rules.RuleSet;
import health.countersign.rules.RuleSettings;
import health.countersign.rules.rule.SharedRuleCatalog;

/**
 * The rules by which an insurer reviews proposed changes. A claim must refer to committed treatments, and must bill
 * each treatment only once. A payment must be for a known claim. The insurer is not allowed to read a card's medical
 * section. It therefore verifies treatments through citations, which are disclosed fields with a Merkle proof. The
 * insurer also checks its own claim responses before submitting them, using the rules that the other members will
 * apply.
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
