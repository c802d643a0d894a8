package health.countersign.member.report.broken;

import health.countersign.accounts.account.AccountBook;
import health.countersign.claims.ClaimsCapability;

/** Violates, on purpose, the rules that keep capabilities and billing out of the member core. */
public final class BillingRenderer {
    ClaimsCapability capability;
    AccountBook accounts;
}
