package health.countersign.billing;

import health.countersign.rules.RuleSet;
import health.countersign.rules.RuleSettings;
import health.countersign.rules.rule.SharedRuleCatalog;

/**
 * The rules by which a billing office reviews changes. The rules check that an insurer's claim responses match the
 * office's claims. Before the office submits a claim or payment, the rules also run the checks that the other members
 * will apply to it. No rule reads the medical section.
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
