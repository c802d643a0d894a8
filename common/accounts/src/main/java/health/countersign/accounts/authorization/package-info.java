/**
 * Derives the states and deadlines of prior authorizations (Da Vinci PAS 2.2.1), and checks bills and denials against
 * the approvals. The entry point is {@link health.countersign.accounts.authorization.AuthorizationBook}.
 */
package health.countersign.accounts.authorization;
