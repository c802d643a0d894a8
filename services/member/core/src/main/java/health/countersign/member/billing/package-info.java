/**
 * The decisions about billing content on which all members must agree: the payer and the biller of a claim, its
 * confidentiality, who may write, settle and keep it, and the mandatory reviews of citations, evidence and checks.
 *
 * <p>Reports, balances and routes are not here, but in the module {@code services/member/claims}.
 */
package health.countersign.member.billing;
