/** Answers X12 eligibility inquiries (270) from the Coverage resources on the cards. */
package health.countersign.gateway.x12.eligibility;
