/**
 * The claims capability of the member service. {@code ClaimsCapability} lists its routes and tasks.
 *
 * <p>The arithmetic of accounts and authorizations is in {@code common/accounts}. The decisions on which all members
 * must agree are in the packages {@code member.billing} and {@code rules.billing}.
 */
package health.countersign.claims;
