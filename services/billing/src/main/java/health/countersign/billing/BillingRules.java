package health.countersign.billing;

import health.countersign.rules.RuleSet;
import health.countersign.rules.RuleSettings;
import health.countersign.rules.rule.SharedRuleCatalog;

/**
 * The review rules of a billing office. It checks that an insurer's claim responses match its claims. Before submitting
 * its own claims and payments, it applies the rules that the other members will apply. It does not read the medical
 * section.
 */
public final class BillingRules {
    private BillingRules() {}

    /** Returns the rule set of a billing office. */
    public static RuleSet ruleSet(RuleSettings settings) {
        return RuleSet.of(
                settings,
                SharedRuleCatalog.forEveryEntry(),
                SharedRuleCatalog.forClaimResponses(settings),
                SharedRuleCatalog.forClaims(settings),
                SharedRuleCatalog.forPayments(settings));
    }
}
