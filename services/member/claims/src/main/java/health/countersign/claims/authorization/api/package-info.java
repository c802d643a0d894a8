/**
 * The endpoints that list prior authorizations across patients. They use the index in the package {@code receivable},
 * which in turn uses the parent package.
 */
package health.countersign.claims.authorization.api;
