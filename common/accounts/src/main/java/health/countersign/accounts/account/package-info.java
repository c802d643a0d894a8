/**
 * Derives a provider's accounts from claims, claim responses and payments, without reading a clock or a database. Start
 * at {@link health.countersign.accounts.account.AccountBook}.
 */
package health.countersign.accounts.account;
