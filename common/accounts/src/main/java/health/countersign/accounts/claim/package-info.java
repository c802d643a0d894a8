/** Interprets claim responses. The reviewers and the gateway share this code, so that they reach the same result. */
package health.countersign.accounts.claim;
