/** Stores payers' checks, assigns their unmatched amounts, and removes erased patients from them. */
package health.countersign.claims.check;
