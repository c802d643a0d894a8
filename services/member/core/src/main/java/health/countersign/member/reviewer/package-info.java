/**
 * Reviews the proposals of other organizations: checks the header, reads the content if permitted, applies the review
 * rules, and signs the response.
 */
package health.countersign.member.reviewer;
